"""Calls each tool of `rcdoctor mcp TARGET` with the official client; see run-mcp."""

import asyncio
import contextlib
import importlib.metadata
import os
import sys

import mcp
from mcp.client.stdio import stdio_client

# The tool, its arguments, and words of its answer.
CALLS = [
    ("status", {}, "!link down"),
    ("scan", {}, "replication/masterauth-missing"),
    ("why", {"message": "replica behind"}, "masterauth"),
    ("explain", {"rule": "replication/masterauth-missing"}, "requirepass"),
    ("facts", {"table": "node"}, "version"),
    ("query", {"sql": "SELECT count(*) || ' nodes' FROM node"}, "6 nodes"),
    ("keys", {}, "string"),
    ("history", {}, "masterauth"),
    ("repair_plan", {}, "CONFIG SET masterauth"),
]


@contextlib.asynccontextmanager
async def connect(server):
    """A session, and the revision that it speaks."""
    if hasattr(mcp, "Client"):
        async with mcp.Client(stdio_client(server)) as client:
            yield client, client.protocol_version
    else:
        async with stdio_client(server) as streams, mcp.ClientSession(*streams) as session:
            yield session, (await session.initialize()).protocolVersion


async def main():
    server = mcp.StdioServerParameters(command=os.environ["RCDOCTOR"], args=["mcp", sys.argv[1]], env=dict(os.environ))
    async with connect(server) as (client, revision):
        assert revision == ("2026-07-28" if hasattr(mcp, "Client") else "2025-11-25"), revision
        tools = [tool.model_dump(by_alias=True) for tool in (await client.list_tools()).tools]
        assert sorted(tool["name"] for tool in tools) == sorted(call[0] for call in CALLS), tools
        assert all(tool["annotations"]["readOnlyHint"] for tool in tools), tools
        for name, arguments, words in CALLS:
            result = (await client.call_tool(name, arguments)).model_dump(by_alias=True)
            text = result["content"][0]["text"]
            assert not result["isError"] and words in text, (name, text)
        result = (await client.call_tool("scan", {"target": "127.0.0.1:1"})).model_dump(by_alias=True)
        assert result["isError"], result
    print(f"mcp {importlib.metadata.version('mcp')}, revision {revision}: {len(CALLS)} tools responded")


asyncio.run(main())
