title: A tool that this cluster needs is missing here, or does not work
severity: notice
applies: ">=3.0"
key: [machine, problem]
subjects: []
sql: |
  WITH live AS (
    SELECT MIN(n.version_num) AS oldest, MAX(n.version_num) AS newest
    FROM (SELECT 1 AS one) AS o LEFT JOIN node AS n ON n.version_num IS NOT NULL
  ), server AS (
    -- Without a running node the servers that are installed here.
    SELECT COALESCE(l.oldest, MIN(t.version_num)) AS oldest, COALESCE(l.newest, MAX(t.version_num)) AS newest,
      l.newest IS NULL AS nothing_runs
    FROM live AS l LEFT JOIN tool AS t ON t.name IN ('redis-server', 'valkey-server') AND t.version_num IS NOT NULL
  ), place AS (
    SELECT t.machine AS machine, CASE
        WHEN MAX(t.name = 'apt-get') THEN 'apt-get install -y ' WHEN MAX(t.name = 'dnf') THEN 'dnf install -y '
        WHEN MAX(t.name = 'yum') THEN 'yum install -y ' WHEN MAX(t.name = 'apk') THEN 'apk add '
        WHEN MAX(t.name = 'zypper') THEN 'zypper install -y ' WHEN MAX(t.name = 'pacman') THEN 'pacman -S '
        ELSE 'install ' END AS install,
      MAX(t.name = 'apt-get') AS debian,
      MAX(CASE WHEN t.name = 'redis-trib.rb' THEN t.path END) AS trib,
      MAX(CASE WHEN t.name = 'ruby' THEN t.path END) AS ruby,
      MAX(CASE WHEN t.name = 'ruby' THEN t.version END) AS ruby_version,
      MAX(CASE WHEN t.name = 'ruby' THEN t.version_num END) AS ruby_num,
      MAX(CASE WHEN t.name = 'ruby openssl' THEN t.works END) AS openssl,
      MAX(CASE WHEN t.name = 'ruby zlib' THEN t.works END) AS zlib,
      MAX(CASE WHEN t.name = 'gem redis' THEN t.works END) AS gem,
      MAX(CASE WHEN t.name = 'gem redis' THEN t.version END) AS gem_version,
      MAX(CASE WHEN t.name = 'gem redis' THEN t.version_num END) AS gem_num,
      MAX(CASE WHEN t.name IN ('redis-cli', 'valkey-cli') THEN t.path END) AS client,
      MAX(CASE WHEN t.name IN ('redis-cli', 'valkey-cli') THEN t.version_num END) AS client_num,
      MAX(CASE WHEN t.name IN ('redis-server', 'valkey-server') THEN t.path END) AS server_path
    FROM tool AS t GROUP BY t.machine
  ), judged AS (
    SELECT p.*, s.oldest, s.newest, s.nothing_runs,
      -- redis-trib is what manages a cluster of servers before 5; from 5 on its work is done by redis-cli.
      COALESCE(s.oldest < 50000, p.trib IS NOT NULL) AS needs_ruby
    FROM place AS p CROSS JOIN server AS s
  )
  SELECT j.machine AS machine, 'old manager' AS problem, j.trib || ' does not support servers on 5.0 or later' AS what,
    'redis-cli --cluster help' AS command
  -- Beside running nodes operations/tool-too-old says so.
  FROM judged AS j WHERE j.trib IS NOT NULL AND j.oldest >= 50000 AND j.nothing_runs
  UNION ALL
  SELECT j.machine, 'no ruby', 'redis-trib.rb needs Ruby, which is missing',
    j.install || CASE WHEN j.debian THEN 'ruby ruby-redis' ELSE 'ruby' END
  FROM judged AS j WHERE j.needs_ruby AND j.ruby IS NULL
  UNION ALL
  SELECT j.machine, 'old ruby', 'Ruby ' || j.ruby_version || ' is older than 2.2.2, which the redis gem needs',
    j.install || 'ruby'
  FROM judged AS j WHERE j.needs_ruby AND j.ruby_num < 20202
  UNION ALL
  SELECT j.machine, 'no openssl', 'Ruby was built without OpenSSL, so gem can''t fetch anything: "Unable to require openssl"',
    j.install || CASE WHEN j.debian THEN 'libssl-dev' ELSE 'openssl-devel' END || ' && gem pristine openssl || echo rebuild Ruby'
  FROM judged AS j WHERE j.needs_ruby AND j.ruby IS NOT NULL AND j.openssl = 0
  UNION ALL
  SELECT j.machine, 'no zlib', 'Ruby was built without zlib, so gem can''t unpack anything',
    j.install || CASE WHEN j.debian THEN 'zlib1g-dev' ELSE 'zlib-devel' END || ' && gem pristine zlib || echo rebuild Ruby'
  FROM judged AS j WHERE j.needs_ruby AND j.ruby IS NOT NULL AND j.zlib = 0
  UNION ALL
  SELECT j.machine, 'no gem', 'redis-trib.rb needs the redis gem: "cannot load such file -- redis"',
    'gem install redis -v 3.3.5'
  FROM judged AS j WHERE j.needs_ruby AND j.ruby IS NOT NULL AND j.gem = 0
  UNION ALL
  SELECT j.machine, 'new gem', 'the redis gem ' || j.gem_version || ' lacks calls that redis-trib.rb makes: reshard and fix break half-way',
    'gem install redis -v 3.3.5 && gem uninstall redis -v ' || j.gem_version
  FROM judged AS j WHERE j.needs_ruby AND j.gem_num >= 40000
  UNION ALL
  SELECT j.machine, 'no client', 'neither redis-cli nor valkey-cli is in the search path',
    j.install || CASE WHEN j.debian THEN 'redis-tools' ELSE 'redis' END
  FROM judged AS j WHERE j.client IS NULL
  UNION ALL
  SELECT j.machine, 'old client', 'redis-cli here is older than 5.0 and has no --cluster, which servers of 5.0 or later need',
    j.install || CASE WHEN j.debian THEN 'redis-tools' ELSE 'redis' END
  FROM judged AS j WHERE j.client_num < 50000 AND j.newest >= 50000 AND j.nothing_runs
  UNION ALL
  SELECT j.machine, 'no server', 'neither redis-server nor valkey-server is in the search path or the folder',
    j.install || CASE WHEN j.debian THEN 'redis-server' ELSE 'redis' END
  FROM judged AS j WHERE j.server_path IS NULL AND j.newest IS NULL
message: "on {machine}: {what}"
impact: "the next step of setting up or repairing the cluster from this machine stops there"
explain: |
  There are two ways to create a cluster. Servers before 5.0 are managed by redis-trib.rb, a Ruby script that came with their source: it needs Ruby
  2.2.2 or later and the redis gem, and Ruby needs OpenSSL and zlib to fetch a gem at all. From 5.0 on redis-cli --cluster does the same
  without Ruby. The redis gem 4.0 and later removed a call that redis-trib makes: create works with it, while reshard and fix stop with a
  slot half moved.
  rcdoctor asks the programs in the search path for their versions, and starts nothing from an examined folder.
explains: []
evidence:
  - { source: "{machine}", text: "{what}" }
falsepositives:
  - "The cluster is managed from another machine, or by a Kubernetes operator."
references:
  - "redis/redis#4288"
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/scaling/"
fix:
  - advice: |
      {command}
tests:
  - name: the tutorial's path, Redis 4 without Ruby
    given:
      tool:
        - { machine: db1, name: redis-server, path: /usr/bin/redis-server, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: redis-cli, path: /usr/bin/redis-cli, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: apt-get, path: /usr/bin/apt-get }
    expect: [{ problem: no ruby, command: apt-get install -y ruby ruby-redis }]
  - name: Ruby of 2.0 without OpenSSL, zlib and the gem
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: ruby, path: /usr/bin/ruby, version: 2.0.0, version_num: 20000, works: 1 }
        - { machine: db1, name: ruby openssl, path: /usr/bin/ruby, works: 0 }
        - { machine: db1, name: ruby zlib, path: /usr/bin/ruby, works: 0 }
        - { machine: db1, name: gem redis, path: /usr/bin/ruby, works: 0 }
        - { machine: db1, name: yum, path: /usr/bin/yum }
    expect: [{ problem: old ruby, command: yum install -y ruby }, { problem: no openssl }, { problem: no zlib }, { problem: no gem }]
  - name: a gem that breaks reshard
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: ruby, path: /r, version: 3.1.2, version_num: 30102, works: 1 }
        - { machine: db1, name: gem redis, path: /r, version: 4.8.0, version_num: 40800, works: 1 }
    expect: [{ problem: new gem }]
  - name: redis-trib beside Redis 7, and a redis-cli of 4
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 7.0.15, version_num: 70015, works: 1 }
        - { machine: db1, name: redis-trib.rb, path: /x/redis-trib.rb }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
    expect: [{ problem: old manager, command: redis-cli --cluster help }, { problem: old client }]
  - name: nothing at all
    given: { tool: [{ machine: db1, name: redis-server }, { machine: db1, name: redis-cli }, { machine: db1, name: apt-get, path: /a }] }
    expect: [{ problem: no client, command: apt-get install -y redis-tools }, { problem: no server }]
  - name: beside running nodes another rule speaks about old tools
    given:
      node: [{ node: "h:9001", version_num: 70015 }]
      tool:
        - { machine: db1, name: redis-trib.rb, path: /x/redis-trib.rb }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
    expect: []
  - name: Redis 7 with its own redis-cli and no Ruby
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 7.0.15, version_num: 70015, works: 1 }
        - { machine: db1, name: redis-cli, path: /c, version: 7.0.15, version_num: 70015, works: 1 }
        - { machine: db1, name: ruby }
        - { machine: db1, name: redis-trib.rb }
    expect: []
  - name: Redis 4 with all that redis-trib needs
    given:
      tool:
        - { machine: db1, name: redis-server, path: /s, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: redis-cli, path: /c, version: 4.0.14, version_num: 40014, works: 1 }
        - { machine: db1, name: redis-trib.rb, path: /t }
        - { machine: db1, name: ruby, path: /r, version: 2.4.2, version_num: 20402, works: 1 }
        - { machine: db1, name: ruby openssl, path: /r, works: 1 }
        - { machine: db1, name: ruby zlib, path: /r, works: 1 }
        - { machine: db1, name: gem redis, path: /r, version: 3.3.5, version_num: 30305, works: 1 }
    expect: []
