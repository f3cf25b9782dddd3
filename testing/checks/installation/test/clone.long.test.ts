import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { appendFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { freePort, makeTemporaryDirectory } from '@streambus-testing/harness';
import { afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { install, type LocalRegistry, readmeExample, root, runIn, startLocalRegistry } from '../src/index.ts';

const timeoutMs = 900_000;

// A clone has what is committed.
describe.skipIf(!existsSync(join(root, '.git')) || process.platform !== 'linux')(
  'a fresh clone (needs a Git clone, and Linux)',
  { timeout: timeoutMs },
  () => {
    let home: string;
    let clone: string;
    let node20: string;
    let registry: LocalRegistry;

    beforeAll(async () => {
      const temporary = await makeTemporaryDirectory();
      home = temporary.path;
      clone = join(home, 'streambus');
      await runIn({ directory: home }, 'git', 'clone', '--depth=1', pathToFileURL(root).href, clone);
      const tools = await directoryFor('tools');
      await install(tools, `node-20@npm:node-linux-${process.arch}@20`);
      node20 = join(tools, 'node_modules/node-20/bin/node');
      registry = await startLocalRegistry(tools);
      return async () => {
        await registry[Symbol.asyncDispose]();
        await temporary[Symbol.asyncDispose]();
      };
    }, timeoutMs);

    afterEach(() => expect(registry.requested()).toEqual([]));

    async function directoryFor(name: string, manifest?: object): Promise<string> {
      const directory = join(home, name);
      await mkdir(directory);
      if (manifest !== undefined) await writeFile(join(directory, 'package.json'), JSON.stringify(manifest));
      return directory;
    }

    /** A shell in a directory, whose package managers use the local registry. */
    function shellIn(directory: string, variables: Readonly<Record<string, string>> = {}) {
      const run = (command: string, ...args: readonly string[]): Promise<string> =>
        runIn({ directory, timeoutMs, variables: { ...registry.variables, ...variables } }, command, ...args);
      return {
        run,
        install: (...args: readonly string[]) => run(node20, join(clone, 'scripts/install.mjs'), ...args),
        print: (expression: string) => run(process.execPath, '--print', expression),
        read: (path: string) => readFile(join(directory, path), 'utf8'),
      };
    }

    /** Starts a program on Node 20 until the test ends, and resolves with the first match in its output. */
    function startInClone(file: string, args: readonly string[], awaited: RegExp): Promise<string> {
      const env = { ...process.env, PATH: `${dirname(node20)}${delimiter}${process.env['PATH']}` };
      const child = spawn(node20, [file, ...args], { cwd: clone, env, stdio: ['ignore', 'pipe', 'pipe'] });
      const closed = once(child, 'close');
      onTestFinished(async () => {
        child.kill();
        await closed;
      });
      return new Promise((resolve, reject) => {
        let output = '';
        for (const stream of [child.stdout, child.stderr]) {
          stream.setEncoding('utf8').on('data', (text: string) => {
            output += text;
            const found = awaited.exec(output);
            if (found !== null) resolve(found[0]);
          });
        }
        closed.then(() => reject(new Error(`${file} ended:\n${output}`)), reject);
      });
    }

    it("runs the README's programs for a broker right after npm start, on Node 20", async () => {
      const listeners = ['--kafka-listen', '127.0.0.1:0', '--admin-listen', 'none'];
      const address = await startInClone('scripts/start.mjs', listeners, /(?<=kafka=)\S+(?=\s)/);
      const save = (text: string, end = '') =>
        writeFile(
          join(clone, 'first.mjs'),
          readmeExample('README.md', 'js', text).replace('localhost:9092', address) + end,
        );
      await save('connect(');
      expect(await startInClone('first.mjs', [], /^two.*\n/m)).toBe('two coffees\n');
      await save('mails.work(');
      expect(await startInClone('first.mjs', [], /^mail to bob.*\n/m)).toBe('mail to bob@example.com\n');
      await save('kitchen');
      expect(await startInClone('first.mjs', [], /^orders.*\n/m)).toMatch(/: two coffees\n$/);
      await save('startBroker(', "console.log('the end');");
      expect(await shellIn(clone).run(node20, 'first.mjs')).toMatch(/^Node 20.* the Node of the clone.\nthe end\n$/);
    });

    it("says on Node 20 which Node the README's programs need in a project, and how to get it", async () => {
      const directory = await directoryFor('readme');
      const shell = shellIn(directory, { PATH: `${dirname(node20)}${delimiter}${process.env['PATH']}` });
      await shell.install('streambus', '@streambus/client', '@streambus/raft-node');
      for (const text of ['connect(', 'mails.work(', 'kitchen', 'startBroker(', 'startStore(']) {
        const program = readmeExample('README.md', 'js', text).replace(/:(7001|9092)/, `:${await freePort()}`);
        await writeFile(join(directory, 'first.mjs'), program);
        await expect(shell.run('node', 'first.mjs')).rejects.toThrow(
          /needs Node 22.* this is (Node )?20.*"npx -p node@26"/,
        );
      }
      expect(await shell.run('npx', '-p', 'node@26', 'node', 'first.mjs')).toContain('visits: 1');
    });

    it('installs a library with those it needs, which later commands of npm keep, and updates it', async () => {
      const directory = await directoryFor('library');
      const shell = shellIn(directory);
      const load = "typeof require('@streambus/raft-node').startRaftNode";
      expect(await shell.install('@streambus/raft-node')).toMatch(/this is Node 20.*\n +export PATH=/);
      for (const command of ['install', 'ci', 'update']) {
        await shell.run('npm', command, '--no-audit');
        expect(await shell.print(load)).toBe('function\n');
      }

      const before = await readdir(join(directory, 'vendor/streambus'));
      await appendFile(join(clone, 'packages/log/src/index.ts'), 'export const added = 7;\n');
      await shell.install();
      await shell.run('npm', 'ci', '--no-audit');
      expect(await shell.print("require('@streambus/log').added")).toBe('7\n');
      const after = await readdir(join(directory, 'vendor/streambus'));
      expect(after).toHaveLength(before.length);
      expect(after.filter((name) => !before.includes(name))).toEqual([expect.stringMatching(/^streambus-log-/)]);

      // Not even a package that is missing is looked for in the registry.
      await shell.run('npm', 'uninstall', '--no-audit', '@streambus/log');
    });

    it('replaces versions of the registry, and keeps development dependencies apart', async () => {
      const shell = shellIn(await directoryFor('mixed', { dependencies: { '@streambus/raft': '^0.1.0' } }));
      await shell.install('--save-dev', 'streambus', '@streambus/security');
      const { dependencies, devDependencies } = JSON.parse(await shell.read('package.json'));
      expect(Object.keys(dependencies)).toEqual(['@streambus/raft', '@streambus/runtime']);
      expect(Object.keys(devDependencies)).toEqual(['@streambus/security', 'streambus']);
      expect(await shell.run('npx', 'streambus', '--version')).toMatch(/^\d+\.\d+\.\d+/);
    });

    it('leaves package.json as it was if the package manager fails', async () => {
      const manifest = { dependencies: { missing: 'file:missing.tgz' } };
      const directory = await directoryFor('failing', manifest);
      await expect(shellIn(directory).install('@streambus/client')).rejects.toThrow('"npm install" failed');
      expect(await shellIn(directory).read('package.json')).toBe(JSON.stringify(manifest));
      expect(await readdir(join(directory, 'vendor/streambus'))).toEqual([]);
    });

    it.each(['npm', 'pnpm'])('replaces kafkajs for a plugin too, with %s', async (manager) => {
      const directory = await directoryFor(`alias-${manager}`, { dependencies: { plugin: 'file:plugin-1.0.0.tgz' } });
      const shell = shellIn(directory, {
        PATH: `${join(root, 'node_modules/.bin')}${delimiter}${process.env['PATH']}`,
      });
      const plugin = await directoryFor(`plugin-${manager}`, {
        name: 'plugin',
        version: '1.0.0',
        dependencies: { kafkajs: '2.2.4' },
      });
      await writeFile(join(plugin, 'index.js'), "module.exports = require('kafkajs/package.json').name;");
      await shell.run('npm', 'pack', plugin);
      await shell.run(manager, 'install');
      await shell.install('kafkajs@npm:@streambus/kafkajs', '@streambus/raft');

      if (manager === 'npm') {
        await shell.run('npm', 'uninstall', '--no-audit', 'plugin');
        await shell.run('npm', 'pkg', 'set', 'overrides.plugin.kafkajs=^2.4.0');
        await shell.run('npm', 'install', '--no-audit', './plugin-1.0.0.tgz');
      } else {
        await writeFile(join(directory, 'pnpm-workspace.yaml'), 'overrides: { kafkajs: "$kafkajs" }\n');
      }
      await shell.install();
      expect(await shell.print("require('@streambus/raft') && require('plugin')")).toBe('@streambus/kafkajs\n');
      expect(existsSync(join(directory, 'package-lock.json'))).toBe(manager === 'npm');
    });

    it('installs and updates the command, and gives only npm to sudo', async () => {
      const prefix = await directoryFor('global');
      await writeFile(join(prefix, 'sudo'), '#!/bin/sh\necho "as root: $1 $2"\nexec "$@"\n', { mode: 0o755 });
      const PATH = [prefix, dirname(process.execPath), process.env['PATH']].join(delimiter);
      const shell = shellIn(prefix, { npm_config_prefix: prefix, PATH });
      await shell.install('--global', 'streambus');
      await appendFile(join(clone, 'apps/broker/README.md'), 'A later state.');
      const output = await shell.install('--global', '--sudo', 'streambus');
      expect(output.match(/^as root: .*/gm)).toEqual(['as root: npm install']);
      expect(await shell.read('lib/node_modules/streambus/README.md')).toContain('A later state.');
      expect(await shell.run(join(prefix, 'bin/streambus'), '--version')).toMatch(/^\d+\.\d+\.\d+/);
    });

    it('packs the broker for an image', async () => {
      const shell = shellIn(clone);
      await shell.install('--pack', 'deploy/container', 'streambus');
      expect(await shell.run('tar', '-tzf', 'deploy/container/streambus.tgz')).toContain('package/NOTICE\n');
    });
  },
);
