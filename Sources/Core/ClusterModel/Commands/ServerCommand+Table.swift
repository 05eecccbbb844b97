// Made by scripts/generate-command-table in 2027-01 from what these servers answer to COMMAND and COMMAND DOCS:
// Redis 6.2.6, Redis 6.2.14, Redis 7.0.15, Redis 7.2.11, Redis 8.2.3, Redis 8.6.2, Redis 8.8.0, Redis 8.10.5, Redis
// 8.12.2, Valkey 8.1.8, Valkey 9.1.0, Valkey 9.1.2, Valkey 9.2.2.

extension ServerCommand {
    /// Arity, access, first key, the version that introduced the command, and the name.
    static let table = """
        -2 - - 6.0 ACL; -2 - - 6.0 ACL CAT; -3 - - 9.2 ACL DELROLE; -3 - - 6.0 ACL DELUSER; 2 - - 9.2 ACL DIGEST
        -4 - - 7.0 ACL DRYRUN; -2 - - 6.0 ACL GENPASS; 3 - - 9.2 ACL GETROLE; 3 - - 6.0 ACL GETUSER
        2 - - 6.0 ACL HELP; 2 - - 6.0 ACL LIST; 2 - - 6.0 ACL LOAD; -2 - - 6.0 ACL LOG; 2 - - 9.2 ACL ROLES
        2 - - 6.0 ACL SAVE; -3 - - 9.2 ACL SETROLE; -3 - - 6.0 ACL SETUSER; 2 - - 6.0 ACL USERS; 2 - - 6.0 ACL WHOAMI
        3 w 1 2.0 APPEND; 2 r 1 8.8 ARCOUNT; -3 w 1 8.8 ARDEL; -4 w 1 8.8 ARDELRANGE; 3 r 1 8.8 ARGET
        4 r 1 8.8 ARGETRANGE; -6 r 1 8.8 ARGREP; -2 r 1 8.8 ARINFO; -3 w 1 8.8 ARINSERT; -3 r 1 8.8 ARLASTITEMS
        2 r 1 8.8 ARLEN; -3 r 1 8.8 ARMGET; -4 w 1 8.8 ARMSET; 2 r 1 8.8 ARNEXT; -5 r 1 8.8 AROP; -4 w 1 8.8 ARRING
        -4 r 1 8.8 ARSCAN; 3 w 1 8.8 ARSEEK; -4 w 1 8.8 ARSET; 1 - - 3.0 ASKING; -2 - - 1.0 AUTH; 2 - - 8.10 BACKUP
        2 - - 8.10 BACKUP ABORT; 2 - - 8.10 BACKUP CLEANUP; 2 - - 8.10 BACKUP HELP; 2 - - 8.10 BACKUP LIST
        2 - - 8.10 BACKUP SEAL; 2 - - 8.10 BACKUP START; 2 - - 8.10 BACKUP STATUS; 1 - - 1.0 BGREWRITEAOF
        -1 - - 1.0 BGSAVE; -2 r 1 2.6 BITCOUNT; -2 w 1 3.2 BITFIELD; -2 r 1 6.0 BITFIELD_RO; -4 w 2 2.6 BITOP
        -3 r 1 2.8 BITPOS; -4 r 1 8.12 BITRANGEINTARRAY; -2 - - 8.12 BLESS; 4 w 2 8.12 BLESS CLEAR
        3 - 2 8.12 BLESS GET; -4 - - 8.12 BLESS SCAN; 4 w 2 8.12 BLESS SET; 6 w 1 6.2 BLMOVE; -6 w 1 8.10 BLMOVEM
        -5 w c2 7.0 BLMPOP; -3 w 1 2.0 BLPOP; -3 w 1 2.0 BRPOP; 4 w 1 2.2 BRPOPLPUSH; -5 w 1 8.12 BZMOVE
        -5 w c2 7.0 BZMPOP; -3 w 1 5.0 BZPOPMAX; -3 w 1 5.0 BZPOPMIN; -2 - - 2.4 CLIENT; 3 - - 6.0 CLIENT CACHING
        -3 - - 8.0 CLIENT CAPA; 2 - - 2.6 CLIENT GETNAME; 2 - - 6.0 CLIENT GETREDIR; 2 - - 5.0 CLIENT HELP
        2 - - 5.0 CLIENT ID; 3 - - 8.1 CLIENT IMPORT-SOURCE; 2 - - 6.2 CLIENT INFO; -3 - - 2.4 CLIENT KILL
        -2 - - 2.4 CLIENT LIST; 3 - - 7.0 CLIENT NO-EVICT; 3 - - 7.2 CLIENT NO-TOUCH; -3 - - 2.9 CLIENT PAUSE
        3 - - 3.2 CLIENT REPLY; 4 - - 7.2 CLIENT SETINFO; 3 - - 2.6 CLIENT SETNAME; -3 - - 6.0 CLIENT TRACKING
        2 - - 6.2 CLIENT TRACKINGINFO; -3 - - 5.0 CLIENT UNBLOCK; 2 - - 6.2 CLIENT UNPAUSE; -2 - - 3.0 CLUSTER
        -3 - - 3.0 CLUSTER ADDSLOTS; -4 - - 7.0 CLUSTER ADDSLOTSRANGE; 2 - - 3.0 CLUSTER BUMPEPOCH
        2 - - 9.0 CLUSTER CANCELSLOTMIGRATIONS; 3 - - 3.0 CLUSTER COUNT-FAILURE-REPORTS
        3 - - 3.0 CLUSTER COUNTKEYSINSLOT; -3 - - 3.0 CLUSTER DELSLOTS; -4 - - 7.0 CLUSTER DELSLOTSRANGE
        -2 - - 3.0 CLUSTER FAILOVER; -3 w - 9.0 CLUSTER FLUSHSLOT; 2 - - 3.0 CLUSTER FLUSHSLOTS
        3 - - 3.0 CLUSTER FORGET; 4 - - 3.0 CLUSTER GETKEYSINSLOT; 2 - - 9.0 CLUSTER GETSLOTMIGRATIONS
        2 - - 5.0 CLUSTER HELP; 2 - - 3.0 CLUSTER INFO; 3 - - 3.0 CLUSTER KEYSLOT; 2 - - 7.0 CLUSTER LINKS
        -4 - - 3.0 CLUSTER MEET; -4 - - 9.0 CLUSTER MIGRATESLOTS; -4 - - 8.4 CLUSTER MIGRATION; 2 - - 3.0 CLUSTER MYID
        2 - - 7.2 CLUSTER MYSHARDID; 2 - - 3.0 CLUSTER NODES; 3 - - 5.0 CLUSTER REPLICAS; -3 - - 3.0 CLUSTER REPLICATE
        -2 - - 3.0 CLUSTER RESET; 2 - - 3.0 CLUSTER SAVECONFIG; 3 - - 3.0 CLUSTER SET-CONFIG-EPOCH
        -4 - - 3.0 CLUSTER SETSLOT; 2 - - 7.0 CLUSTER SHARDS; 3 - - 3.0 CLUSTER SLAVES; -4 - - 8.2 CLUSTER SLOT-STATS
        2 - - 3.0 CLUSTER SLOTS; -3 - - 8.4 CLUSTER SYNCSLOTS; -2 r - 9.1 CLUSTERSCAN; -1 - - 2.8 COMMAND
        2 - - 2.8 COMMAND COUNT; -2 - - 7.0 COMMAND DOCS; -3 - - 2.8 COMMAND GETKEYS
        -3 - - 7.0 COMMAND GETKEYSANDFLAGS; 2 - - 5.0 COMMAND HELP; -2 - - 2.8 COMMAND INFO; -2 - - 7.0 COMMAND LIST
        -2 - - 8.1 COMMANDLOG; 4 - - 8.1 COMMANDLOG GET; 2 - - 8.1 COMMANDLOG HELP; 3 - - 8.1 COMMANDLOG LEN
        3 - - 8.1 COMMANDLOG RESET; -2 - - 2.0 CONFIG; -3 - - 2.0 CONFIG GET; 2 - - 5.0 CONFIG HELP
        -3 - - 9.2 CONFIG INFO; 2 - - 2.0 CONFIG RESETSTAT; 2 - - 2.8 CONFIG REWRITE; -4 - - 2.0 CONFIG SET
        -3 w 1 6.2 COPY; 1 r - 1.0 DBSIZE; -2 - - 1.0 DEBUG; 2 w 1 1.0 DECR; 3 w 1 1.0 DECRBY; -2 w 1 1.0 DEL
        -2 w 1 8.4 DELEX; 3 w 1 9.0 DELIFEQ; 2 r 1 8.4 DIGEST; 1 - - 2.0 DISCARD; 2 r 1 2.6 DUMP; 2 - - 1.0 ECHO
        -3 - c2 2.6 EVAL; -3 - c2 2.6 EVALSHA; -3 r c2 7.0 EVALSHA_RO; -3 r c2 7.0 EVAL_RO; -1 - - 1.2 EXEC
        -2 r 1 1.0 EXISTS; -3 w 1 1.0 EXPIRE; -3 w 1 1.2 EXPIREAT; 2 r 1 7.0 EXPIRETIME; -1 - - 6.2 FAILOVER
        -3 - c2 7.0 FCALL; -3 r c2 7.0 FCALL_RO; -1 w - 1.0 FLUSHALL; -1 w - 1.0 FLUSHDB; -2 - - 7.0 FUNCTION
        3 w - 7.0 FUNCTION DELETE; 2 - - 7.0 FUNCTION DUMP; -2 w - 7.0 FUNCTION FLUSH; 2 - - 7.0 FUNCTION HELP
        2 - - 7.0 FUNCTION KILL; -2 - - 7.0 FUNCTION LIST; -3 w - 7.0 FUNCTION LOAD; -3 w - 7.0 FUNCTION RESTORE
        2 - - 7.0 FUNCTION STATS; -5 w 1 3.2 GEOADD; -4 r 1 3.2 GEODIST; -2 r 1 3.2 GEOHASH; -2 r 1 3.2 GEOPOS
        -6 w 1 3.2 GEORADIUS; -5 w 1 3.2 GEORADIUSBYMEMBER; -5 r 1 3.2 GEORADIUSBYMEMBER_RO; -6 r 1 3.2 GEORADIUS_RO
        -7 r 1 6.2 GEOSEARCH; -8 w 1 6.2 GEOSEARCHSTORE; 2 r 1 1.0 GET; 3 r 1 2.2 GETBIT; 2 w 1 6.2 GETDEL
        -2 w 1 6.2 GETEX; 4 r 1 2.4 GETRANGE; 3 w 1 1.0 GETSET; -3 w 1 2.0 HDEL; -1 - - 6.0 HELLO; 3 r 1 2.0 HEXISTS
        -6 w 1 7.4 HEXPIRE; -6 w 1 7.4 HEXPIREAT; -5 r 1 7.4 HEXPIRETIME; 3 r 1 2.0 HGET; 2 r 1 2.0 HGETALL
        -5 w 1 8.0 HGETDEL; -5 w 1 8.0 HGETEX; -2 - - 8.10 HIMPORT; 3 - - 8.10 HIMPORT DISCARD
        2 - - 8.10 HIMPORT DISCARDALL; -4 - - 8.10 HIMPORT PREPARE; -5 w 2 8.10 HIMPORT SET; 4 w 1 2.0 HINCRBY
        4 w 1 2.6 HINCRBYFLOAT; 2 r 1 2.0 HKEYS; 2 r 1 2.0 HLEN; -3 r 1 2.0 HMGET; -4 w 1 2.0 HMSET; -1 r - 3.2 HOST:
        -2 - - 8.6 HOTKEYS; 2 - - 8.6 HOTKEYS GET; 2 - - 8.6 HOTKEYS HELP; 2 - - 8.6 HOTKEYS RESET
        -2 - - 8.6 HOTKEYS START; 2 - - 8.6 HOTKEYS STOP; -5 w 1 7.4 HPERSIST; -6 w 1 7.4 HPEXPIRE
        -6 w 1 7.4 HPEXPIREAT; -5 r 1 7.4 HPEXPIRETIME; -5 r 1 7.4 HPTTL; -2 r 1 6.2 HRANDFIELD; -3 r 1 2.8 HSCAN
        -4 w 1 2.0 HSET; -6 w 1 8.0 HSETEX; 4 w 1 2.0 HSETNX; 3 r 1 3.2 HSTRLEN; -5 r 1 7.4 HTTL; 2 r 1 2.0 HVALS
        2 w 1 1.0 INCR; 3 w 1 1.0 INCRBY; 3 w 1 2.6 INCRBYFLOAT; -2 w 1 8.8 INCREX; -1 - - 1.0 INFO; 2 r - 1.0 KEYS
        1 - - 1.0 LASTSAVE; -2 - - 2.8 LATENCY; 2 - - 2.8 LATENCY DOCTOR; 3 - - 2.8 LATENCY GRAPH
        2 - - 2.8 LATENCY HELP; -2 - - 7.0 LATENCY HISTOGRAM; 3 - - 2.8 LATENCY HISTORY; 2 - - 2.8 LATENCY LATEST
        -2 - - 2.8 LATENCY RESET; -3 r 1 7.0 LCS; 3 r 1 1.0 LINDEX; 5 w 1 2.2 LINSERT; 2 r 1 1.0 LLEN; 5 w 1 6.2 LMOVE
        -5 w 1 8.10 LMOVEM; -4 w c1 7.0 LMPOP; -1 r - 5.0 LOLWUT; -2 w 1 1.0 LPOP; -3 r 1 6.0 LPOS; -3 w 1 1.0 LPUSH
        -3 w 1 2.2 LPUSHX; 4 r 1 1.0 LRANGE; 4 w 1 1.0 LREM; 4 w 1 1.0 LSET; 4 w 1 1.0 LTRIM; -2 - - 4.0 MEMORY
        2 - - 4.0 MEMORY DOCTOR; 2 - - 4.0 MEMORY HELP; 2 - - 4.0 MEMORY MALLOC-STATS; 2 - - 4.0 MEMORY PURGE
        2 - - 4.0 MEMORY STATS; -3 r 2 4.0 MEMORY USAGE; -2 r 1 1.0 MGET; -6 w 3 2.6 MIGRATE; -2 - - 4.0 MODULE
        2 - - 5.0 MODULE HELP; 2 - - 4.0 MODULE LIST; -3 - - 4.0 MODULE LOAD; -3 - - 7.0 MODULE LOADEX
        3 - - 4.0 MODULE UNLOAD; 1 - - 1.0 MONITOR; -3 w 1 1.0 MOVE; -3 w 1 1.0 MSET; -4 w c1 8.4 MSETEX
        -3 w 1 1.0 MSETNX; 1 - - 1.2 MULTI; -2 - - 2.2 OBJECT; 3 r 2 2.2 OBJECT ENCODING; 3 r 2 4.0 OBJECT FREQ
        2 - - 6.2 OBJECT HELP; 3 r 2 2.2 OBJECT IDLETIME; 3 r 2 2.2 OBJECT REFCOUNT; 2 w 1 2.2 PERSIST
        -3 w 1 2.6 PEXPIRE; -3 w 1 2.6 PEXPIREAT; 2 r 1 7.0 PEXPIRETIME; -2 w 1 2.8 PFADD; -2 r 1 2.8 PFCOUNT
        -3 w 2 2.8 PFDEBUG; -2 w 1 2.8 PFMERGE; 1 - - 2.8 PFSELFTEST; -3 w 1 9.2 PHDEL; -4 r 1 9.2 PHGET
        3 r 1 9.2 PHGETALL; -6 r 1 9.2 PHMGET; -7 w 1 9.2 PHMSET; -2 r 1 9.2 PHPATHCOUNT; -3 w 1 9.2 PHPATHDEL
        3 r 1 9.2 PHPATHEXISTS; -3 r 1 9.2 PHPATHSCAN; -3 r 1 9.2 PHPREFIXES; -4 r 1 9.2 PHSCAN; -7 w 1 9.2 PHSET
        -1 - - 1.0 PING; -1 r - 3.2 POST; 4 w 1 2.6 PSETEX; -2 - - 2.0 PSUBSCRIBE; -3 - - 2.8 PSYNC; 2 r 1 2.6 PTTL
        3 - - 2.0 PUBLISH; -2 - - 2.8 PUBSUB; -2 - - 2.8 PUBSUB CHANNELS; 2 - - 6.2 PUBSUB HELP
        2 - - 2.8 PUBSUB NUMPAT; -2 - - 2.8 PUBSUB NUMSUB; -2 - - 7.0 PUBSUB SHARDCHANNELS
        -2 - - 7.0 PUBSUB SHARDNUMSUB; -1 - - 2.0 PUNSUBSCRIBE; -1 - - 1.0 QUIT; 1 r - 1.0 RANDOMKEY
        1 - - 3.0 READONLY; 1 - - 3.0 READWRITE; 3 w 1 1.0 RENAME; 3 w 1 1.0 RENAMENX; -1 - - 3.0 REPLCONF
        3 - - 5.0 REPLICAOF; 1 - - 6.2 RESET; -4 w 1 2.6 RESTORE; -4 w 1 3.0 RESTORE-ASKING; 1 - - 2.8 ROLE
        -2 w 1 1.0 RPOP; 3 w 1 1.2 RPOPLPUSH; -3 w 1 1.0 RPUSH; -3 w 1 2.2 RPUSHX; -3 w 1 1.0 SADD; -5 w 1 8.12 SADDEX
        1 - - 1.0 SAVE; -2 r - 2.8 SCAN; 2 r 1 1.0 SCARD; -2 - - 2.6 SCRIPT; -3 - - 3.2 SCRIPT DEBUG
        -3 - - 2.6 SCRIPT EXISTS; -2 - - 2.6 SCRIPT FLUSH; 2 - - 5.0 SCRIPT HELP; 2 - - 2.6 SCRIPT KILL
        3 - - 2.6 SCRIPT LOAD; 3 - - 8.0 SCRIPT SHOW; -2 r 1 1.0 SDIFF; -3 r c1 8.10 SDIFFCARD; -3 w 1 1.0 SDIFFSTORE
        2 - - 1.0 SELECT; -2 - - 2.8 SENTINEL; 3 - - 3.0 SENTINEL CKQUORUM; -4 - - 6.2 SENTINEL CONFIG
        3 - - 2.8 SENTINEL MASTER; 2 - - 2.8 SENTINEL MASTERS; 6 - - 2.8 SENTINEL MONITOR; 3 - - 2.8 SENTINEL REMOVE
        3 - - 2.8 SENTINEL RESET; 3 - - 2.8 SENTINEL SENTINELS; -5 - - 2.8 SENTINEL SET; 3 - - 2.8 SENTINEL SLAVES
        -3 w 1 1.0 SET; 4 w 1 2.2 SETBIT; 4 w 1 2.0 SETEX; 3 w 1 1.0 SETNX; 4 w 1 2.2 SETRANGE; -6 w 1 8.12 SEXPIRE
        -6 w 1 8.12 SEXPIREAT; -5 r 1 8.12 SEXPIRETIME; -1 - - 1.0 SHUTDOWN; -2 r 1 1.0 SINTER; -3 r c1 7.0 SINTERCARD
        -3 w 1 1.0 SINTERSTORE; -3 r 1 1.0 SISMEMBER; 3 - - 1.0 SLAVEOF; -2 - - 2.2 SLOWLOG; -2 - - 2.2 SLOWLOG GET
        2 - - 6.2 SLOWLOG HELP; 2 - - 2.2 SLOWLOG LEN; 2 - - 2.2 SLOWLOG RESET; 2 r 1 1.0 SMEMBERS
        -3 r 1 6.2 SMISMEMBER; 4 w 1 1.0 SMOVE; -2 w 1 1.0 SORT; -2 r 1 7.0 SORT_RO; -5 w 1 8.12 SPERSIST
        -6 w 1 8.12 SPEXPIRE; -6 w 1 8.12 SPEXPIREAT; -5 r 1 8.12 SPEXPIRETIME; -2 w 1 1.0 SPOP; -5 r 1 8.12 SPTTL
        3 - - 7.0 SPUBLISH; -2 r 1 1.0 SRANDMEMBER; -3 w 1 1.0 SREM; -3 r 1 2.8 SSCAN; -2 - - 7.0 SSUBSCRIBE
        -2 r - 6.0 STRALGO; 2 r 1 2.2 STRLEN; -5 r 1 8.12 STTL; -2 - - 2.0 SUBSCRIBE; 4 r 1 1.0 SUBSTR
        -2 r 1 1.0 SUNION; -3 r c1 8.10 SUNIONCARD; -3 w 1 1.0 SUNIONSTORE; -1 - - 7.0 SUNSUBSCRIBE; 3 w - 4.0 SWAPDB
        1 - - 1.0 SYNC; 1 - - 2.6 TIME; -2 r 1 3.2 TOUCH; -5 w - 8.4 TRIMSLOTS; 2 r 1 1.0 TTL; 2 r 1 1.0 TYPE
        -2 w 1 4.0 UNLINK; -1 - - 2.0 UNSUBSCRIBE; 1 - - 2.2 UNWATCH; -1 w 1 8.0 VADD; -1 r 1 8.0 VCARD
        -1 r 1 8.0 VDIM; -1 r 1 8.0 VEMB; -1 r 1 8.0 VGETATTR; -1 r 1 8.0 VINFO; -1 r 1 8.2 VISMEMBER
        -1 r 1 8.0 VLINKS; -1 r 1 8.0 VRANDMEMBER; -4 r 1 8.4 VRANGE; -1 w 1 8.0 VREM; -1 w 1 8.0 VSETATTR
        -1 r 1 8.0 VSIM; 3 - - 3.0 WAIT; 4 - - 7.2 WAITAOF; -2 - 1 2.2 WATCH; -4 w 1 5.0 XACK; -6 w 1 8.2 XACKDEL
        -5 w 1 5.0 XADD; -6 w 1 6.2 XAUTOCLAIM; -2 w 1 8.6 XCFGSET; -6 w 1 5.0 XCLAIM; -3 w 1 5.0 XDEL
        -5 w 1 8.2 XDELEX; -2 - - 5.0 XGROUP; -5 w 2 5.0 XGROUP CREATE; 5 w 2 6.2 XGROUP CREATECONSUMER
        5 w 2 5.0 XGROUP DELCONSUMER; 4 w 2 5.0 XGROUP DESTROY; 2 - - 5.0 XGROUP HELP; -5 w 2 5.0 XGROUP SETID
        5 w 1 8.6 XIDMPRECORD; -2 - - 5.0 XINFO; 4 r 2 5.0 XINFO CONSUMERS; 3 r 2 5.0 XINFO GROUPS
        2 - - 5.0 XINFO HELP; -3 r 2 5.0 XINFO STREAM; 2 r 1 5.0 XLEN; -7 w 1 8.8 XNACK; -3 r 1 5.0 XPENDING
        -4 r 1 5.0 XRANGE; -4 r s 5.0 XREAD; -7 w s 5.0 XREADGROUP; -4 r 1 5.0 XREVRANGE; -3 w 1 5.0 XSETID
        -4 w 1 5.0 XTRIM; -4 w 1 1.2 ZADD; 2 r 1 1.2 ZCARD; 4 r 1 2.0 ZCOUNT; -3 r c1 6.2 ZDIFF; -4 w 1 6.2 ZDIFFSTORE
        4 w 1 1.2 ZINCRBY; -3 r c1 6.2 ZINTER; -3 r c1 7.0 ZINTERCARD; -4 w 1 2.0 ZINTERSTORE; 4 r 1 2.8 ZLEXCOUNT
        -4 w 1 8.12 ZMOVE; -6 w 1 8.12 ZMOVEMEMBER; -4 w c1 7.0 ZMPOP; -3 r 1 6.2 ZMSCORE; -2 w 1 5.0 ZPOPMAX
        -2 w 1 5.0 ZPOPMIN; -2 r 1 6.2 ZRANDMEMBER; -4 r 1 1.2 ZRANGE; -4 r 1 2.8 ZRANGEBYLEX
        -4 r 1 1.0 ZRANGEBYSCORE; -5 w 1 6.2 ZRANGESTORE; -3 r 1 2.0 ZRANK; -3 w 1 1.2 ZREM; 4 w 1 2.8 ZREMRANGEBYLEX
        4 w 1 2.0 ZREMRANGEBYRANK; 4 w 1 1.2 ZREMRANGEBYSCORE; -4 r 1 1.2 ZREVRANGE; -4 r 1 2.8 ZREVRANGEBYLEX
        -4 r 1 2.2 ZREVRANGEBYSCORE; -3 r 1 2.0 ZREVRANK; -3 r 1 2.8 ZSCAN; 3 r 1 1.2 ZSCORE; -3 r c1 6.2 ZUNION
        -4 w 1 2.0 ZUNIONSTORE
        """

    /// The commands in each ACL category.
    static let categoryTable = [
        "@admin": """
        acl|delrole acl|deluser acl|digest acl|dryrun acl|getrole acl|getuser acl|list acl|load acl|log acl|roles
        acl|save acl|setrole acl|setuser acl|users backup|abort backup|cleanup backup|list backup|seal backup|start
        backup|status bgrewriteaof bgsave client|kill client|list client|no-evict client|pause client|unblock
        client|unpause cluster|addslots cluster|addslotsrange cluster|bumpepoch cluster|cancelslotmigrations
        cluster|count-failure-reports cluster|delslots cluster|delslotsrange cluster|failover cluster|flushslot
        cluster|flushslots cluster|forget cluster|getslotmigrations cluster|meet cluster|migrateslots
        cluster|migration cluster|replicas cluster|replicate cluster|reset cluster|saveconfig cluster|set-config-epoch
        cluster|setslot cluster|slaves cluster|syncslots commandlog|get commandlog|len commandlog|reset config|get
        config|info config|resetstat config|rewrite config|set debug failover hotkeys|get hotkeys|reset hotkeys|start
        hotkeys|stop lastsave latency|doctor latency|graph latency|histogram latency|history latency|latest
        latency|reset module|list module|load module|loadex module|unload monitor pfdebug pfselftest psync replconf
        replicaof role save shutdown slaveof slowlog|get slowlog|len slowlog|reset sync
        """,
        "@array": """
        arcount ardel ardelrange arget argetrange argrep arinfo arinsert arlastitems arlen armget armset arnext arop
        arring arscan arseek arset
        """,
        "@bitmap": """
        bitcount bitfield bitfield_ro bitop bitpos bitrangeintarray getbit setbit
        """,
        "@blocking": """
        blmove blmovem blmpop blpop brpop brpoplpush bzmove bzmpop bzpopmax bzpopmin wait waitaof xread xreadgroup
        """,
        "@connection": """
        asking auth client|caching client|capa client|getname client|getredir client|help client|id
        client|import-source client|info client|kill client|list client|no-evict client|no-touch client|pause
        client|reply client|setinfo client|setname client|tracking client|trackinginfo client|unblock client|unpause
        command command|count command|docs command|getkeys command|getkeysandflags command|help command|info
        command|list echo hello ping quit readonly readwrite reset select wait waitaof
        """,
        "@dangerous": """
        acl|delrole acl|deluser acl|digest acl|dryrun acl|getrole acl|getuser acl|list acl|load acl|log acl|roles
        acl|save acl|setrole acl|setuser acl|users backup|abort backup|cleanup backup|list backup|seal backup|start
        backup|status bgrewriteaof bgsave bless|clear bless|set client|kill client|list client|no-evict client|pause
        client|unblock client|unpause cluster|addslots cluster|addslotsrange cluster|bumpepoch
        cluster|cancelslotmigrations cluster|count-failure-reports cluster|delslots cluster|delslotsrange
        cluster|failover cluster|flushslot cluster|flushslots cluster|forget cluster|getslotmigrations cluster|meet
        cluster|migrateslots cluster|migration cluster|replicas cluster|replicate cluster|reset cluster|saveconfig
        cluster|set-config-epoch cluster|setslot cluster|slaves cluster|syncslots commandlog|get commandlog|len
        commandlog|reset config|get config|info config|resetstat config|rewrite config|set debug failover flushall
        flushdb hotkeys|get hotkeys|reset hotkeys|start hotkeys|stop info keys lastsave latency|doctor latency|graph
        latency|histogram latency|history latency|latest latency|reset migrate module|list module|load module|loadex
        module|unload monitor pfdebug pfselftest psync replconf replicaof restore restore-asking role save shutdown
        slaveof slowlog|get slowlog|len slowlog|reset sort sort_ro swapdb sync trimslots
        """,
        "@fast": """
        append arcount ardel arget arinsert arlen armget armset arnext arseek arset asking auth bitfield_ro
        bless|clear bless|get bless|set bzpopmax bzpopmin dbsize decr decrby delex delifeq digest discard echo exists
        expire expireat expiretime get getbit getdel getex getset hdel hello hexists hexpire hexpireat hexpiretime
        hget hgetdel hgetex hincrby hincrbyfloat hlen hmget hmset hpersist hpexpire hpexpireat hpexpiretime hpttl hset
        hsetex hsetnx hstrlen httl incr incrby incrbyfloat increx lastsave llen lolwut lpop lpush lpushx mget move
        multi persist pexpire pexpireat pexpiretime pfadd phget phmget phmset phpathexists phset ping pttl publish
        quit readonly readwrite renamenx reset role rpop rpush rpushx sadd saddex scard select setnx sexpire sexpireat
        sexpiretime sismember smismember smove spersist spexpire spexpireat spexpiretime spop spttl spublish srem
        strlen sttl swapdb time touch ttl type unlink unwatch watch xack xackdel xadd xautoclaim xcfgset xclaim xdel
        xdelex xidmprecord xlen xnack xsetid zadd zcard zcount zincrby zlexcount zmscore zpopmax zpopmin zrank zrem
        zrevrank zscore
        """,
        "@geo": """
        geoadd geodist geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch
        geosearchstore
        """,
        "@hash": """
        hdel hexists hexpire hexpireat hexpiretime hget hgetall hgetdel hgetex himport himport|discard
        himport|discardall himport|prepare himport|set hincrby hincrbyfloat hkeys hlen hmget hmset hpersist hpexpire
        hpexpireat hpexpiretime hpttl hrandfield hscan hset hsetex hsetnx hstrlen httl hvals
        """,
        "@hyperloglog": """
        pfadd pfcount pfdebug pfmerge pfselftest
        """,
        "@keyspace": """
        bless|get bless|scan clusterscan cluster|flushslot copy dbsize del dump exists expire expireat expiretime
        flushall flushdb keys migrate move object|encoding object|freq object|help object|idletime object|refcount
        persist pexpire pexpireat pexpiretime pttl randomkey rename renamenx restore restore-asking scan swapdb touch
        trimslots ttl type unlink
        """,
        "@list": """
        blmove blmovem blmpop blpop brpop brpoplpush lindex linsert llen lmove lmovem lmpop lpop lpos lpush lpushx
        lrange lrem lset ltrim rpop rpoplpush rpush rpushx sort sort_ro
        """,
        "@pathhash": """
        phdel phget phgetall phmget phmset phpathcount phpathdel phpathexists phpathscan phprefixes phscan phset
        """,
        "@pubsub": """
        psubscribe publish pubsub|channels pubsub|numpat pubsub|numsub pubsub|shardchannels pubsub|shardnumsub
        punsubscribe spublish ssubscribe subscribe sunsubscribe unsubscribe
        """,
        "@read": """
        arcount arget argetrange argrep arinfo arlastitems arlen armget arnext arop arscan bitcount bitfield_ro bitpos
        bitrangeintarray clusterscan dbsize digest dump exists expiretime geodist geohash geopos georadius_ro
        georadiusbymember_ro geosearch get getbit getrange hexists hexpiretime hget hgetall hkeys hlen hmget host:
        hpexpiretime hpttl hrandfield hscan hstrlen httl hvals keys lcs lindex llen lolwut lpos lrange memory|usage
        mget object|encoding object|freq object|idletime object|refcount pexpiretime pfcount phget phgetall phmget
        phpathcount phpathexists phpathscan phprefixes phscan post pttl randomkey scan scard sdiff sdiffcard
        sexpiretime sinter sintercard sismember smembers smismember sort_ro spexpiretime spttl srandmember sscan
        stralgo strlen sttl substr sunion sunioncard touch ttl type xinfo|consumers xinfo|groups xinfo|stream xlen
        xpending xrange xread xrevrange zcard zcount zdiff zinter zintercard zlexcount zmscore zrandmember zrange
        zrangebylex zrangebyscore zrank zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion
        """,
        "@scripting": """
        eval eval_ro evalsha evalsha_ro fcall fcall_ro function|delete function|dump function|flush function|help
        function|kill function|list function|load function|restore function|stats script|debug script|exists
        script|flush script|help script|kill script|load script|show
        """,
        "@set": """
        sadd saddex scard sdiff sdiffcard sdiffstore sexpire sexpireat sexpiretime sinter sintercard sinterstore
        sismember smembers smismember smove sort sort_ro spersist spexpire spexpireat spexpiretime spop spttl
        srandmember srem sscan sttl sunion sunioncard sunionstore
        """,
        "@slow": """
        acl acl|cat acl|delrole acl|deluser acl|digest acl|dryrun acl|genpass acl|getrole acl|getuser acl|help
        acl|list acl|load acl|log acl|roles acl|save acl|setrole acl|setuser acl|users acl|whoami ardelrange
        argetrange argrep arinfo arlastitems arop arring arscan backup backup|abort backup|cleanup backup|help
        backup|list backup|seal backup|start backup|status bgrewriteaof bgsave bitcount bitfield bitop bitpos
        bitrangeintarray bless bless|scan blmove blmovem blmpop blpop brpop brpoplpush bzmove bzmpop client
        client|caching client|capa client|getname client|getredir client|help client|id client|import-source
        client|info client|kill client|list client|no-evict client|no-touch client|pause client|reply client|setinfo
        client|setname client|tracking client|trackinginfo client|unblock client|unpause cluster clusterscan
        cluster|addslots cluster|addslotsrange cluster|bumpepoch cluster|cancelslotmigrations
        cluster|count-failure-reports cluster|countkeysinslot cluster|delslots cluster|delslotsrange cluster|failover
        cluster|flushslot cluster|flushslots cluster|forget cluster|getkeysinslot cluster|getslotmigrations
        cluster|help cluster|info cluster|keyslot cluster|links cluster|meet cluster|migrateslots cluster|migration
        cluster|myid cluster|myshardid cluster|nodes cluster|replicas cluster|replicate cluster|reset
        cluster|saveconfig cluster|set-config-epoch cluster|setslot cluster|shards cluster|slaves cluster|slot-stats
        cluster|slots cluster|syncslots command commandlog commandlog|get commandlog|help commandlog|len
        commandlog|reset command|count command|docs command|getkeys command|getkeysandflags command|help command|info
        command|list config config|get config|help config|info config|resetstat config|rewrite config|set copy debug
        del dump eval eval_ro evalsha evalsha_ro exec failover fcall fcall_ro flushall flushdb function
        function|delete function|dump function|flush function|help function|kill function|list function|load
        function|restore function|stats geoadd geodist geohash geopos georadius georadius_ro georadiusbymember
        georadiusbymember_ro geosearch geosearchstore getrange hgetall himport himport|discard himport|discardall
        himport|prepare himport|set hkeys host: hotkeys hotkeys|get hotkeys|help hotkeys|reset hotkeys|start
        hotkeys|stop hrandfield hscan hvals info keys latency latency|doctor latency|graph latency|help
        latency|histogram latency|history latency|latest latency|reset lcs lindex linsert lmove lmovem lmpop lpos
        lrange lrem lset ltrim memory memory|doctor memory|help memory|malloc-stats memory|purge memory|stats
        memory|usage migrate module module|help module|list module|load module|loadex module|unload monitor mset
        msetex msetnx object object|encoding object|freq object|help object|idletime object|refcount pfcount pfdebug
        pfmerge pfselftest phdel phgetall phpathcount phpathdel phpathscan phprefixes phscan post psetex psubscribe
        psync pubsub pubsub|channels pubsub|help pubsub|numpat pubsub|numsub pubsub|shardchannels pubsub|shardnumsub
        punsubscribe randomkey rename replconf replicaof restore restore-asking rpoplpush save scan script
        script|debug script|exists script|flush script|help script|kill script|load script|show sdiff sdiffcard
        sdiffstore set setbit setex setrange shutdown sinter sintercard sinterstore slaveof slowlog slowlog|get
        slowlog|help slowlog|len slowlog|reset smembers sort sort_ro srandmember sscan ssubscribe stralgo subscribe
        substr sunion sunioncard sunionstore sunsubscribe sync trimslots unsubscribe wait waitaof xgroup xgroup|create
        xgroup|createconsumer xgroup|delconsumer xgroup|destroy xgroup|help xgroup|setid xinfo xinfo|consumers
        xinfo|groups xinfo|help xinfo|stream xpending xrange xread xreadgroup xrevrange xtrim zdiff zdiffstore zinter
        zintercard zinterstore zmove zmovemember zmpop zrandmember zrange zrangebylex zrangebyscore zrangestore
        zremrangebylex zremrangebyrank zremrangebyscore zrevrange zrevrangebylex zrevrangebyscore zscan zunion
        zunionstore
        """,
        "@sortedset": """
        bzmove bzmpop bzpopmax bzpopmin sort sort_ro zadd zcard zcount zdiff zdiffstore zincrby zinter zintercard
        zinterstore zlexcount zmove zmovemember zmpop zmscore zpopmax zpopmin zrandmember zrange zrangebylex
        zrangebyscore zrangestore zrank zrem zremrangebylex zremrangebyrank zremrangebyscore zrevrange zrevrangebylex
        zrevrangebyscore zrevrank zscan zscore zunion zunionstore
        """,
        "@stream": """
        xack xackdel xadd xautoclaim xcfgset xclaim xdel xdelex xgroup|create xgroup|createconsumer xgroup|delconsumer
        xgroup|destroy xgroup|help xgroup|setid xidmprecord xinfo|consumers xinfo|groups xinfo|help xinfo|stream xlen
        xnack xpending xrange xread xreadgroup xrevrange xsetid xtrim
        """,
        "@string": """
        append decr decrby delex delifeq digest get getdel getex getrange getset incr incrby incrbyfloat increx lcs
        mget mset msetex msetnx psetex set setex setnx setrange stralgo strlen substr
        """,
        "@transaction": """
        discard exec multi unwatch watch
        """,
        "@write": """
        append ardel ardelrange arinsert armset arring arseek arset bitfield bitop bless|clear bless|set blmove
        blmovem blmpop blpop brpop brpoplpush bzmove bzmpop bzpopmax bzpopmin cluster|flushslot copy decr decrby del
        delex delifeq expire expireat flushall flushdb function|delete function|flush function|load function|restore
        geoadd georadius georadiusbymember geosearchstore getdel getex getset hdel hexpire hexpireat hgetdel hgetex
        himport|set hincrby hincrbyfloat hmset hpersist hpexpire hpexpireat hset hsetex hsetnx incr incrby incrbyfloat
        increx linsert lmove lmovem lmpop lpop lpush lpushx lrem lset ltrim migrate move mset msetex msetnx persist
        pexpire pexpireat pfadd pfdebug pfmerge phdel phmset phpathdel phset psetex rename renamenx restore
        restore-asking rpop rpoplpush rpush rpushx sadd saddex sdiffstore set setbit setex setnx setrange sexpire
        sexpireat sinterstore smove sort spersist spexpire spexpireat spop srem sunionstore swapdb trimslots unlink
        xack xackdel xadd xautoclaim xcfgset xclaim xdel xdelex xgroup|create xgroup|createconsumer xgroup|delconsumer
        xgroup|destroy xgroup|setid xidmprecord xnack xreadgroup xsetid xtrim zadd zdiffstore zincrby zinterstore
        zmove zmovemember zmpop zpopmax zpopmin zrangestore zrem zremrangebylex zremrangebyrank zremrangebyscore
        zunionstore
        """,
    ]
}
