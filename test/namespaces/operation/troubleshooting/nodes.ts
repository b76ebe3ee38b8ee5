/** Situations in which a node is absent or unfit, or its manager does not work. */

import { expect } from 'vitest';
import { DEADLINE_MS, waitFor } from '../../../../tools/lab/deadline.ts';
import { WEBHOOK_URL } from '../../../../tools/lab/topology.ts';
import { commandsIn } from '../../../documentation/advice.ts';
import { BMC_USER } from '../../host-site.ts';
import { untilServed } from '../../support/installed-hosts.ts';
import { BUG, onBoth, REPAIR_LAUNCHES, untilBothJoined, untilReported } from './cluster.ts';
import { advised, advisedSteps, type Scene, type Situation, untilNoProblem, untilProblem } from './scene.ts';

const UNFIT = /NYX_CLUSTER_NODE_UNFIT/;
const NO_QUORUM = ['No quorum: only one node', 'no quorum, or waiting', 'The remaining hosts have no quorum'];
const BREAK_LAUNCHES = 'mount --bind -o ro /run/nyx/operations /run/nyx/operations';
const MANAGER = '/usr/lib/nyx/lib/nyx-manager.js';
const MANAGER_PID = '$(pgrep -P "$(systemctl show --value -p MainPID nyxd)" -f nyx-manager)';

/** Confirms on the idle host that the active one is off. */
async function recover({ site, active, idle, printed }: Scene): Promise<void> {
  expect(await advised(idle, 'nyxctl recover')).toBe(printed('nyxctl recover'));
  const lastLine = (await idle.must('nyxctl recover')).split('\n').at(-1)?.trim() ?? '';
  expect(lastLine).toBe(printed('nyxctl recover --confirm=NAME', active.name));
  await idle.must(lastLine);
  await untilServed(site, idle);
}

async function bootOnlyIdleHost({ site, idle, untilUnserved }: Scene): Promise<void> {
  await Promise.all(site.hosts.map((host) => host.powerOff()));
  idle.powerOn();
  await untilProblem(idle, /NYX_CLUSTER_WAITING_FOR_PEERS/, 'unknown');
  await untilUnserved();
}

export const NODE_SITUATIONS: readonly Situation[] = [
  {
    name: 'starts nyxd when no node responds',
    follows: ['The service is down'],
    async run({ site, active, idle, printed, untilUnserved }) {
      await idle.must('systemctl stop nyxd');
      await untilProblem(active, /has left the cluster.*systemctl start nyxd/);
      await active.must('systemctl stop nyxd');
      await untilUnserved();
      await onBoth(site, `! ${printed('nyxctl status')}`);
      await onBoth(site, printed('systemctl start nyxd'));
    },
  },
  {
    name: 'waits for a fencing, and powers the fenced node on',
    follows: ['a node is being fenced', 'A node was fenced'],
    async run({ site, active, idle, printed }) {
      await active.freeze();
      await untilProblem(idle, /must be fenced/, 'unknown', 'down');
      await untilServed(site, idle);
      expect(await idle.must(printed('nyxctl events'))).toMatch(new RegExp(`${active.name} .*(respond|lost)`));
      const command = await advised(idle, 'nyxctl node power-on');
      expect(command).toBe(printed('nyxctl node power-on NODE', active.name));
      await idle.must(command);
      await untilBothJoined(idle);
    },
  },
  {
    name: 'confirms that a host is off whose BMC has died with it',
    follows: ['A node is dead and cannot be fenced', 'fencing failed', 'A host is lost, and neither'],
    async run(scene) {
      const { site, active, idle, printed } = scene;
      await site.plugBmcs(false);
      await active.powerOff();
      await untilProblem(idle, /could not be fenced/, 'unknown', 'down');
      expect(await idle.must(printed('nyxctl status'))).toMatch(/blocked/);
      await recover(scene);
      await site.plugBmcs(true);
      active.powerOn();
      await untilBothJoined(idle);
      await untilServed(site, idle);
    },
  },
  {
    name: 'repairs the path to the BMC while failover is blocked',
    follows: ['A node is dead and cannot be fenced'],
    async run({ site, active, idle, printed }) {
      await site.plugBmcs(false);
      await active.freeze();
      await untilProblem(idle, /could not be fenced/, 'unknown', 'down');
      const command = await advised(idle, 'nyxctl fence-device test');
      expect(command).toBe(printed('nyxctl fence-device test DEVICE', command.split(' ').at(-1)));
      await site.plugBmcs(true);
      await idle.must(command);
      await untilServed(site, idle);
    },
  },
  {
    name: "corrects the BMC's password while failover is blocked",
    follows: ['A node is dead and cannot be fenced'],
    async run({ active, idle, printed }) {
      await idle.must('echo outdated | nyxctl secret set bmc');
      await active.freeze();
      await untilProblem(idle, /could not be fenced/, 'unknown', 'down');
      await idle.must(`echo ${BMC_USER.password} | ${printed('nyxctl secret set bmc')}`);
    },
  },
  {
    name: 'restricts the files that a backup account could read, and rotates the key',
    follows: ['Other users can read or change a secret'],
    async run({ site, active, idle, printed }) {
      await active.must(`echo ${WEBHOOK_URL} | nyxctl secret set chat
        nyxctl alert add chat mattermost webhook='{ secret: chat }'`);
      await onBoth(site, 'chmod -R g+rX /etc/nyx');
      await idle.must('systemctl restart nyxd');
      await untilBothJoined(active);
      for (const alert of ['can read secrets', 'can read the cluster key'])
        await waitFor(`the alert "${alert}"`, 2 * DEADLINE_MS, () => site.chat.some((body) => body.includes(alert)));
      for (const files of ['/etc/nyx/cluster.key', '/etc/nyx/secrets/*']) {
        const { verdict } = await untilProblem(active, /_EXPOSED/);
        const problem = verdict.problems.find(({ nextStep }) => nextStep?.text.includes(`chmod 0600 ${files}`));
        expect(problem?.id).toMatch(/^security-/);
        await onBoth(site, `chmod 0600 ${files}`);
      }
      await untilNoProblem(active, /_EXPOSED/);
      expect(await active.must(printed('nyxctl status'))).not.toContain('chmod');
      await active.must(printed('nyxctl key rotate'));
      await untilServed(site, active);
    },
  },
  {
    name: 'starts the other node after a power failure',
    follows: NO_QUORUM,
    async run(scene) {
      await bootOnlyIdleHost(scene);
      scene.active.powerOn();
    },
  },
  {
    name: 'continues without the other node after a power failure',
    follows: NO_QUORUM,
    async run(scene) {
      await bootOnlyIdleHost(scene);
      await recover(scene);
    },
  },
  {
    name: 'starts a node that has left in maintenance mode',
    follows: ['a node left in maintenance mode'],
    async run({ active, idle, printed, untilUnserved }) {
      await active.must('nyxctl maintenance on && systemctl stop nyxd && systemctl stop nginx');
      await idle.must('nyxctl maintenance off --no-wait');
      await untilProblem(idle, /may still be running/, 'unknown', 'down');
      await untilUnserved();
      await active.must(printed('systemctl start nyxd'));
    },
  },
  {
    name: 'repairs one host when none is fit',
    follows: ['A node is unfit', 'a node is unfit', 'The service fails on every host'],
    async run({ site, active, idle, printed, untilUnserved }) {
      await onBoth(site, BREAK_LAUNCHES);
      await untilReported(active, 'two unfit nodes', ({ nodes }) => nodes.every(({ unfit }) => unfit));
      await active.must('systemctl stop nginx');
      await untilProblem(active, UNFIT, 'down');
      await untilUnserved();
      expect(await active.must(printed('nyxctl status'))).toMatch(UNFIT);
      expect(await active.must(printed('df /run /var/lib/nyx'))).toContain('% /run');
      await active.must(REPAIR_LAUNCHES);
      await untilServed(site, active);
      await idle.must(REPAIR_LAUNCHES);
      await untilNoProblem(active, UNFIT);
    },
  },
  {
    name: 'frees space in a full /run',
    follows: ['A node is unfit'],
    async run({ active, idle, printed }) {
      const full = /holds \/run\/nyx.* is full/;
      await idle.must('mount -o remount,size=$(($(df -m --output=used /run | tail -1) + 64))m /run');
      await idle.must('! cat /dev/zero >/run/filler');
      await untilProblem(active, full);
      await idle.until('test ! -e /run/nyx/checkpoint-state');
      expect(await idle.must(printed('df /run /var/lib/nyx'))).toContain('100% /run');
      await idle.must('rm /run/filler');
      for (const problem of [full, UNFIT]) await untilNoProblem(active, problem);
      await idle.until('test -e /run/nyx/checkpoint-state');
    },
  },
  {
    name: 'fences an active node that cannot launch agents',
    follows: ['A node is unfit'],
    async run({ site, active, idle, printed }) {
      await active.must(BREAK_LAUNCHES);
      await untilProblem(idle, UNFIT);
      await idle.must(printed('nyxctl node fence NODE --confirm=NODE', active.name));
      await untilServed(site, idle);
    },
  },
  {
    name: 'stops an active node that cannot write the cluster state',
    follows: ['A node is unfit'],
    async run({ site, active, idle, printed }) {
      // The state file is larger than this limit, and the files for launching an agent are smaller.
      await active.must(`prlimit --fsize=4096 --pid ${MANAGER_PID}`);
      await untilProblem(idle, UNFIT);
      const change = 'nyxctl defaults set stickiness=200 --yes';
      await idle.must(`! ${change}`);
      await active.must(printed('systemctl stop nyxd'));
      await untilServed(site, idle);
      await idle.must(change);
    },
  },
  {
    name: 'finds out why a manager stays down',
    follows: ['the manager is starting or down'],
    async run({ idle, printed }) {
      await idle.must(`mv ${MANAGER} /srv && kill -KILL ${MANAGER_PID}`);
      await idle.until("nyxctl status | grep '(unknown).*manager'");
      await idle.until(`${printed('journalctl -u nyxd -n 50')} | grep 'Cannot find module'`);
      await idle.must(`mv /srv/nyx-manager.js ${MANAGER}`);
      await untilBothJoined(idle);
    },
  },
  {
    name: 'restores a consistent state',
    follows: ['The cluster state is inconsistent', 'A bug has made'],
    async run({ site, active, printed, untilUnserved }) {
      await onBoth(site, `touch ${BUG}`);
      await active.must('systemctl stop nginx');
      for (const host of site.hosts) await untilProblem(host, /NYX_CLUSTER_STATE_INCONSISTENT/);
      await onBoth(site, `rm ${BUG}`);
      await untilUnserved();
      expect(await active.must(await advised(active, 'nyxctl events'))).toContain('a bug');
      const command = await advised(active, 'nyxctl cleanup');
      expect(command).toBe(printed('nyxctl cleanup'));
      expect(await active.must(command)).toContain('are restarting');
      await untilNoProblem(active, /NYX_CLUSTER_STATE_INCONSISTENT/);
    },
  },
  {
    name: 'gives a restored host the current cluster key',
    follows: ['A host comes back different'],
    async run({ active, idle }) {
      // tar fails if the manager writes its state meanwhile.
      await idle.must('systemctl stop nyxd; tar -C / -cf /root/image.tar etc/nyx var/lib/nyx; systemctl start nyxd');
      await untilBothJoined(active);
      await active.must('nyxctl key rotate');
      await idle.must(`systemctl stop nyxd; rm -r /etc/nyx /var/lib/nyx
        tar -C / -xf /root/image.tar; systemctl start nyxd`);
      await untilProblem(active, /different cluster keys.*revoked on purpose/);
      const commands = await advisedSteps(idle, /different cluster keys.*revoked on purpose.*cluster\.key/);
      expect(commands).toEqual(['systemctl restart nyxd']);
      await active.must('cp -p /etc/nyx/cluster.key /mnt/shared');
      await idle.must('mv /mnt/shared/cluster.key /etc/nyx');
      for (const command of commands) await idle.must(command);
      await untilBothJoined(active);
    },
  },
  {
    name: 'moves a damaged state away after a power failure',
    follows: ['A host comes back different'],
    async run({ site, active, idle }) {
      await active.powerOff();
      await untilServed(site, idle);
      await idle.must('systemctl stop nyxd');
      active.powerOn();
      await untilProblem(active, /NYX_CLUSTER_WAITING_FOR_PEERS/);
      await idle.must('shred --iterations 1 /var/lib/nyx/manager/state.log && systemctl start --no-block nyxd');
      for (const command of await advisedSteps(idle, /NYX_CLUSTER_STATE_UNREADABLE/)) await idle.must(command);
      await untilBothJoined(active);
    },
  },
  {
    name: 'lets a reinstalled host with another name take the place of its node',
    follows: ['A host comes back different'],
    async run({ active, idle }) {
      const join = async (invite: string) => {
        const { invitation, address } = JSON.parse(await active.must(`${invite} --json`));
        return idle.run(`echo ${invitation} | nyxctl join ${address}`);
      };
      await idle.must('systemctl stop nyxd; rm -r /etc/nyx /var/lib/nyx; hostname reinstalled');
      const { stderr } = await join('nyxctl invitation create');
      const [advice = ''] = commandsIn(stderr);
      expect(advice, stderr).toBe(`nyxctl invitation create --replace ${idle.name}`);
      expect(await join(advice)).toMatchObject({ status: 0 });
      await untilBothJoined(active);
      await idle.must(`hostname ${idle.name}`);
    },
  },
  {
    name: 'lets a node join whose file differs',
    follows: ['this node cannot join'],
    async run({ site, active, idle }) {
      for (const host of [idle, active]) await host.must('systemctl stop nyxd && rm -r /var/lib/nyx/manager');
      await idle.must("sed -i 's/stickiness: 100/stickiness: 200/' /etc/nyx/nyx.yaml");
      await onBoth(site, 'systemctl start nyxd');
      await untilProblem(idle, /cannot join.*same configuration file/, 'unknown');
      await active.must('cp /etc/nyx/nyx.yaml /mnt/shared');
      await idle.must('cp /mnt/shared/nyx.yaml /etc/nyx');
      await idle.must(await advised(idle, 'systemctl restart'));
    },
  },
];
