packages: ["packages/*", "test", "tools"]
verifyDepsBeforeRun: install
disallowWorkspaceCycles: true
allowBuilds: { cpu-features: false, esbuild: false, koffi: false, protobufjs: false, ssh2: false }
# The Node of the workspace. Judged by the one that starts pnpm, which is 18 on Debian 12, the native parts of the tools would be left out.
nodeVersion: 26.15.1
