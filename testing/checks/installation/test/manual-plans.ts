/** What each page of the manual assumes, and which of its examples cannot run on one machine without a network. */
import type { PagePlan, Treatment } from '../src/index.ts';
import { packagePlans } from './package-plans.ts';

const installs = { skip: 'the packages are installed beforehand' };
const ofRepository = { skip: 'needs a clone; CI itself runs it' };
const ofServer = { skip: 'needs systemd, or a machine with /etc/streambus' };
const inInventory = { skip: 'clients/test/inventory.long.test.ts runs it' };
const inFiveCommands = { skip: 'five-commands.long.test.ts runs it' };
const ofInventory = { setUp: '', steps: { '': inInventory } };

export const common: Readonly<Record<string, Treatment>> = {
  'npm install': installs,
  'install.mjs': installs,
  'npm test': ofRepository,
  'sudo ': ofServer,
  journalctl: ofServer,
  '/etc/streambus': ofServer,
  '/var/lib/streambus': ofServer,
  'ssh ': { skip: 'needs another machine' },
  'docker ': { skip: 'needs Docker' },
  kubectl: { skip: 'needs Kubernetes' },
  'helm upgrade': { skip: 'deployment/test/helm.long.test.ts runs it' },
};

/** Names of other clusters in the manual. They resolve to 127.0.0.2. */
export const otherHosts = ['kafka-1', 'old-registry'];

const orders = `streambus topics create orders --partitions 4; echo '{"total":200,"customer":"ann"}' | streambus produce orders`;
const withOrders = { setUp: `broker; ${orders}` };
const order =
  '{"type":"record","name":"Order","fields":[{"name":"item","type":"string"},{"name":"count","type":"int"}]}';
const schemaInGit = (file: string): string => `
  mkdir -p schemas; echo '${order}' | tee order.avsc > ${file}
  git init -q; git add ${file}; git -c user.name=test -c user.email=test@localhost commit -qm schema
  git update-ref refs/remotes/origin/main HEAD
  streambus schemas register orders-value order.avsc`;
const withAcls = 'broker --set authorizer.class.name=StandardAuthorizer --set super.users=User:ANONYMOUS';
const oldRegistry =
  'broker --kafka-listen 127.0.0.2:8081 --admin-listen none --set schema.registry.allowed.hosts=old-registry';
const source = `broker --kafka-listen 127.0.0.2:9092 --admin-listen none; (export STREAMBUS_BOOTSTRAP=kafka-1:9092; ${orders})`;
const copied = 'until streambus mirror status; do sleep 0.2; done';
const client = (code: string): string =>
  `import { connect } from '@streambus/client';\nconst cluster = connect('localhost:9092');\n${code}\nawait cluster.close();`;
const mails = (code: string): string => client(`const mails = cluster.queue('mails');\n${code}`);
const withReports = client(
  "const reports = cluster.queue('reports', { keepMs: 60_000 });\nreports.work(() => ({ url: '/' }));\nEXCERPT",
);
const withMails = { within: mails('EXCERPT') };
const testBroker = (code: string): string => `
  import { connect } from '@streambus/client';
  import { startBroker } from 'streambus/testing';
  const broker = await startBroker();
  const cluster = connect(broker.bootstrap);
  ${code}
  await cluster.close();
  await broker.close();`;
/** The reader presses Ctrl-C when the program has printed this many lines. */
const interruptedAfter = (lines: number): string => `
  let printed = 0;
  console.log = () => ++printed === ${lines} && process.kill(process.pid, 'SIGINT');
  EXCERPT`;
const ownConfig = `echo '{ "data.dir": "data", "kafka.listen": "127.0.0.1:9192", "admin.listen": "127.0.0.1:9744" }' > broker.json`;
const configFile = { '/etc/streambus/broker.json': 'broker.json' };
const bucket = { 's3://backups/main': 's3://bucket/main' };
const backedUp = 'until streambus backup status; do sleep 0.2; done';
const pendingId = { '3-1042': "$(streambus delayed list mails | grep -oE -m 1 '^[0-9]+-[0-9]+')" };
const withTls = `mkdir tls; (cd tls; streambus certs create --brokers 1)
  serve 'streambus ready' 'cd tls; streambus start --config streambus-certs'`;
const healthCheck = { replace: { '/etc/streambus': 'tls/streambus-certs/broker-1', '10.0.0.1': 'localhost' } };
const withDecorators = (file: string): string =>
  `tsc --strict --skipLibCheck --module nodenext --experimentalDecorators --emitDecoratorMetadata ${file}; node ${file.replace(/ts$/, 'js')}`;
const compiled = (file: string): string =>
  `tsc --strict --skipLibCheck --module nodenext --target es2022 --lib esnext ${file}; node ${file.replace(/ts$/, 'js')}`;
const parcel = { until: '2 coffee for customer-7', before: 'stop; broker' };

export const plans: Readonly<Record<string, PagePlan>> = {
  ...packagePlans,
  'README.md': {
    steps: {
      'npm start': ofRepository,
      "cluster.read('orders'))": { until: 'two coffees' },
      kitchen: { until: 'orders[0]@1: two coffees' },
      'welcome-bob': { until: 'mail to bob@example.com' },
      startStore: { until: 'visits: 1' },
    },
  },
  'apps/broker/README.md': { setUp: '', steps: { '--brokers 3': { before: 'stop' } } },
  'docs/guides/backup.md': {
    setUp: 'bucket; broker --backup-location s3://bucket/main',
    steps: {
      'backup status': { before: backedUp, replace: bucket },
      'backup move': {
        before: `stop; mkdir backup; broker --backup-location file:$PWD/backup; ${backedUp}`,
        replace: { '/mnt/backup': '$PWD/backup', 's3://backups/main': 's3://bucket/moved' },
      },
    },
  },
  'docs/reference/broker-settings.md': { setUp: 'broker --brokers 2' },
  'docs/guides/clients.md': {
    steps: {
      kitchen: { until: 'two coffees', before: 'stop; broker' },
      'alice-secret': { skip: 'ecosystem/test/manual.long.test.ts runs it against a secured broker' },
    },
  },
  'docs/guides/cluster.md': {
    setUp: `${withTls}; export STREAMBUS_COMMAND_CONFIG=tls/streambus-certs/admin/client.properties`,
    steps: {
      '/health/': healthCheck,
      'can-stop 2': { skip: 'apps/broker/test/cli-can-stop.test.ts runs it' },
      '# other brokers lead its partitions': {
        before: `stop; unset STREAMBUS_COMMAND_CONFIG; streambus certs create --brokers 3; broker --brokers 4; ${orders}; ${ownConfig}`,
      },
      '3001': { skip: 'needs a machine with several processes' },
      '1004': { skip: 'needs a machine with several processes' },
    },
  },
  'docs/guides/slow-broker.md': { setUp: `broker --brokers 3; ${orders}` },
  'docs/reference/command-line.md': {
    setUp: `${withAcls}
      streambus acls add billing --allow read --topic orders
      printf 'id,name\\n7,Ann\\n' > customers.csv
      echo '{"total":200,"customer":"ann"}' | streambus produce orders --header source=web`,
    steps: {
      'value.total > 100': { until: 'ann' },
      '--last 10': { until: 'ann' },
      '--offset 4200': { replace: { orders: 'numbers' }, before: 'seq 5000 | streambus produce numbers --partition 0' },
      // Without a terminal, jq prints only at the end of its input.
      '--json-values': { replace: { '--json-values': '--json-values --from-beginning --max-messages 1' } },
      'doctor --config': { before: ownConfig, replace: configFile },
      'produce orders --schema': { before: schemaInGit('schemas/order.avsc') },
      'value.count > 1': { until: 'coffee' },
    },
  },
  'docs/guides/console.md': withOrders,
  'docs/guides/delayed-records.md': {
    steps: {
      'welcome-ann': { within: client('EXCERPT') },
      '3-1042': {
        before: 'echo later | kcat -P -b localhost:9092 -t mails -H streambus.delay-ms=600000',
        replace: pendingId,
      },
    },
  },
  'docs/guides/from-bullmq.md': {
    steps: {
      "'bullmq'": {
        before: "serve 'Ready to accept' redis-server",
        within: "EXCERPT\nawait mails.add('welcome', { to: 'bob@example.com' });",
        until: 'mail to bob@example.com',
      },
      "'@streambus/client'": {
        within: "EXCERPT\nawait mails.add({ to: 'bob@example.com' });",
        until: 'mail to bob@example.com',
      },
    },
  },
  'docs/guides/from-kafka.md': {
    setUp: String.raw`printf 'broker.id=1\nlisteners=PLAINTEXT://127.0.0.1:9092\nzookeeper.connect=localhost:2181\n' > server.properties`,
    steps: { 'server.properties': { replace: { '/var/lib/streambus': 'data' } } },
  },
  'docs/guides/from-kafkajs.md': { steps: { bakery: parcel } },
  'docs/guides/from-platformatic-kafka.md': { steps: { bakery: parcel } },
  'docs/guides/groups.md': {
    setUp: `broker; ${orders}; streambus groups reset billing orders --to-beginning --yes`,
    steps: {
      cooking: { until: 'cooking {' },
      'nightly-report': { within: client('const report = new Set();\nEXCERPT') },
      'payer-1': {
        before:
          'streambus topics create refunds; echo 1 | streambus produce refunds; streambus groups reset payer refunds --to-beginning --yes',
        within: client("const pay = () => console.log('paid');\nEXCERPT"),
        until: 'paid',
      },
    },
  },
  'docs/guides/deploy-workers.md': {
    setUp: `${withAcls}; streambus queues create mails; streambus queues add mails '{"to":"ann"}'`,
    steps: {
      SIGTERM: { within: 'console.log = () => process.kill(process.pid);\nEXCERPT' },
      'queues create': { before: 'streambus topics delete mails --yes' },
      AbortSignal: { ...withMails, before: 'stop', until: 'not added' },
      'groups alter': { before: 'broker; streambus queues create mails' },
    },
  },
  'docs/guides/from-pg-boss.md': {
    steps: { createQueue: { within: client('EXCERPT\nawait new Promise(() => {});'), until: 'mail to ann' } },
  },
  'docs/guides/job-status.md': {
    steps: {
      createServer: {
        within: `EXCERPT
          const { id } = await (await fetch('http://localhost:3000/', { method: 'POST' })).json();
          await reports.result(id);
          if ((await fetch('http://localhost:3000/@0-0')).status !== 404) throw new Error('a position finds the job');
          console.log(await (await fetch('http://localhost:3000/' + id)).text());`,
        until: 'completed',
      },
      'function press': {
        within: client(`const reports = cluster.queue('pressed', { attempts: 1 });
          EXCERPT
          await reports.add({}, { id: 'a' });
          const worker = await reports.work({ onError() {} }, () => Promise.reject(new Error('down'))).ready;
          await reports.result('a').catch(() => worker.close());
          const results = [await press('retry', 'a'), await press('retry', 'a'), await press('cancel', 'a')];
          if (results.join() !== 'retried,not-failed,cancelled') throw new Error(results.join());`),
      },
      'the report is at': { within: withReports },
      'const addId': { within: withReports },
      keepId: { within: withReports },
      removeJobs: { within: withReports },
      'sales-march': { within: withReports },
      'exportPage(': {
        within: client(
          "const exportPage = (_, page) => page < 2 || console.log('exported');\nEXCERPT\nawait new Promise(() => {});",
        ),
        until: 'exported',
      },
      'type Export': { run: compiled },
    },
  },
  'docs/guides/job-keys.md': {
    steps: {
      'z.csv': { until: 'acme imports c.csv' },
      idOf: { within: client('EXCERPT'), until: 'not-found' },
      countJobs: { within: client('EXCERPT') },
      thumbnails: { within: client('EXCERPT') },
      eachKey: { within: client('EXCERPT') },
      newsletter: { within: client('EXCERPT') },
    },
  },
  'docs/guides/rate-limited-apis.md': {
    steps: {
      'crm.example.com': {
        within: `let calls = 0;
          const refusal = new Response('', { status: 429, headers: { 'retry-after': '1' } });
          globalThis.fetch = async () => (++calls === 1 ? refusal : (console.log('accepted'), new Response('')));
          EXCERPT
          await contacts.add({});`,
        until: 'accepted',
      },
      pushes: {
        within: client(`const { RetryAfter } = await import('@streambus/client');
          let calls = 0;
          const push = () => (++calls === 1 ? 10 : console.log('pushed'));
          EXCERPT
          await new Promise(() => {});`),
        until: 'pushed',
      },
    },
  },
  'docs/guides/fail-over.md': ofInventory,
  'docs/guides/set-up-a-standby.md': ofInventory,
  'docs/guides/nestjs.md': {
    steps: {
      '@nestjs': {
        within: `EXCERPT
          const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{"to":"ann@example.com"}' };
          setInterval(() => fetch('http://localhost:3000/mails', request).catch(() => {}), 200);`,
        run: withDecorators,
        until: 'mail to ann@example.com',
      },
    },
  },
  'docs/guides/install.md': { setUp: '' },
  'docs/guides/kubernetes.md': { setUp: '' },
  'docs/reference/mirrors.md': { setUp: `${source}; broker`, steps: { 'mirror status': { before: copied } } },
  'docs/guides/move-from-kafka.md': {
    setUp: '',
    steps: { streambus: { skip: 'ecosystem/test/move-from-kafka.long.test.ts runs it with Apache Kafka' } },
  },
  'docs/guides/partitions-without-a-leader.md': withOrders,
  'docs/guides/lost-majority.md': { setUp: `broker --brokers 3; ${orders}` },
  'docs/guides/passwords.md': {
    setUp: `${withAcls} --set listeners=PLAINTEXT://127.0.0.1:9092,SASL_PLAINTEXT://127.0.0.1:9094
      echo secret | streambus users add billing; streambus acls add billing --allow read --topic orders`,
    steps: { '--user admin': { skip: 'needs a listener with SASL' } },
  },
  'docs/guides/disk-full.md': withOrders,
  'docs/guides/planning.md': { setUp: '' },
  'docs/guides/one-machine.md': { setUp: '', steps: { '': { skip: 'one-machine.long.test.ts runs it' } } },
  'docs/guides/production.md': {
    setUp: '',
    steps: {
      'cluster init': inFiveCommands,
      'cluster wait': inFiveCommands,
      'export STREAMBUS_COMMAND_CONFIG': inFiveCommands,
      'add prometheus': inFiveCommands,
      'deploy/compose': ofRepository,
      'topics list': { skip: 'needs the containers' },
    },
  },
  'docs/guides/queues.md': {
    steps: {
      'welcome-ann': { until: 'mail to ann@example.com' },
      'tips-ann': withMails,
      'receipt-ann': withMails,
      onCompleted: {
        within: mails("const sendMail = () => {};\nawait mails.add({}, { id: 'a' });\nEXCERPT\nawait worker.done;"),
        until: 'a took',
      },
      "cluster.queue('webhooks'": { within: client('EXCERPT') },
      workBatches: {
        within: client(
          "const insertAll = ([row]) => console.log('inserted', row.url);\nawait cluster.queue('clicks').add({ url: '/cart' });\nEXCERPT\nawait new Promise(() => {});",
        ),
        until: 'inserted /cart',
      },
      'mails.failed': withMails,
      'reports.schedule': { within: client('EXCERPT') },
      setRateLimit: { within: client("const webhooks = cluster.queue('webhooks');\nEXCERPT") },
    },
  },
  'docs/reference/schema-registry.md': { setUp: `${withAcls}; ${schemaInGit('order.avsc')}` },
  'docs/reference/security.md': {
    setUp: `for name in admin prometheus; do (umask 077; echo $name-secret > $name.password); done
      streambus certs create --brokers 1; cp -r streambus-certs/broker-1 .`,
    steps: {
      'INSIDE://': { replace: { '10.0.0.1': '127.0.0.1' } },
      '--admin-password-file': { before: 'stop; rm -r streambus-data' },
      'users add alice': {
        before: 'export STREAMBUS_USER=admin STREAMBUS_PASSWORD=admin-secret',
        input: 'alice-secret',
      },
    },
  },
  'docs/guides/remote-storage.md': {
    setUp:
      'mkdir backup; broker --brokers 3 --backup-location file:$PWD/backup --set remote.log.storage.system.enable=true',
  },
  'docs/guides/restore.md': {
    setUp: '',
    steps: {
      '--node-id 1': inInventory,
      '--spread': inInventory,
      '--until 2026': {
        before: `unset STREAMBUS_BOOTSTRAP; bucket; broker --backup-location s3://bucket/main; ${orders}
          ${backedUp}; stop; until=$(date -u +%FT%T.%3NZ)`,
        replace: { ...bucket, '/var/lib/streambus': 'restored', '2026-03-31T08:00Z': '$until' },
      },
      '--until 2h': { before: 'broker', replace: { ...bucket, '2h': '$until' } },
      'backup verify': { replace: bucket },
    },
  },
  'docs/guides/schemas.md': {
    setUp: `broker; ${schemaInGit('order.avsc')}`,
    steps: {
      '--decode': { until: 'tea' },
      'mkdir -p schemas/acme': { before: schemaInGit('schemas/order.avsc') },
      '8081 --dry-run': { before: `stop; ${oldRegistry}; broker` },
    },
  },
  'docs/guides/security.md': { setUp: '' },
  'docs/guides/testing-applications.md': {
    setUp: '',
    steps: {
      takeOrder: { within: testBroker("const takeOrder = (topic) => cluster.send(topic, { value: 'tea' });\nEXCERPT") },
      'restart-data': {
        within: `import assert from 'node:assert/strict';
          import { connect } from '@streambus/client';
          import { startBroker } from 'streambus/testing';
          EXCERPT`,
      },
      advanceTime: { within: testBroker("const mails = cluster.queue('mails');\nmails.work({}, () => {});\nEXCERPT") },
    },
  },
  'docs/guides/tables.md': {
    setUp: 'broker; streambus topics create flags --config cleanup.policy=compact',
    steps: { maxAgeMs: { within: client('EXCERPT') } },
  },
  'docs/guides/topics.md': { setUp: 'broker --brokers 3' },
  'docs/guides/transactions.md': {
    setUp: `broker; ${orders}; streambus topics create bills`,
    steps: {
      'shipping-1': { until: 'shipping {' },
      'billing-1': {
        within: client("EXCERPT\nfor await (const { value } of cluster.read('bills')) console.log(String(value));"),
        until: 'bill: {',
      },
    },
  },
  'docs/tutorials/events.md': {
    setUp: '',
    steps: {
      making: { within: interruptedAfter(6) },
      'groups describe': { before: 'node $(grep -l cake example-*.mjs)', until: 'lag 6' },
    },
  },
  'docs/tutorials/job-queue.md': {
    setUp: '',
    steps: {
      NonRetryableError: { saveAs: 'send-mail.mjs' },
      SIGINT: { until: 'mail to ann@example.com, in attempt 2' },
    },
  },
  'docs/tutorials/three-brokers.md': { setUp: '', steps: { startCluster: { before: 'stop' } } },
  'docs/reference/troubleshooting.md': {
    setUp: `broker; ${ownConfig}; echo 127.0.0.1 HOST >> /etc/hosts`,
    steps: {
      'HOST:PORT': { replace: { PORT: '9092' } },
      'topics alter': { before: `${orders}; streambus groups reset billing orders --to-beginning --yes` },
    },
  },
  'docs/guides/upgrade.md': {
    setUp: withTls,
    steps: {
      '/health/': healthCheck,
      'can-stop 1': { skip: 'apps/broker/test/cli-can-stop.test.ts runs it' },
      'upgrade status': { before: 'stop; broker' },
    },
  },
  'docs/guides/work-queues.md': {
    steps: { 'cluster.work': { until: 'mail: hello' }, 'new ShareConsumer': { until: 'audit: hello' } },
  },
};
