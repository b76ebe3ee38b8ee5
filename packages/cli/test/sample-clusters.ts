/** Sample cluster files for the commands that take `--cib` or `--config`. */

const node = (id: string, name: string): string => `<node id="${id}" uname="${name}"/>`;
const present = (id: string, name: string, history: string): string =>
  `<node_state id="${id}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member">
     <lrm id="${id}"><lrm_resources>${history}</lrm_resources></lrm>
   </node_state>`;
const FENCER = 'class="stonith" type="fence_virsh"';
const DUMMY = 'class="ocf" provider="heartbeat" type="Dummy"';
const known = (resource: string, operation: string, code: number): string =>
  `<lrm_resource id="${resource}" ${resource === 'power' ? FENCER : DUMMY}>
     <lrm_rsc_op id="${resource}_${operation}" operation="${operation}" interval="0" call-id="1"
       op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" rc-code="${code}" op-status="0" transition-key="1:1:${code}:a"/>
   </lrm_resource>`;
const primitive = (id: string): string =>
  `<primitive id="${id}" ${DUMMY}>
     <operations><op id="${id}-m" name="monitor" interval="10s"/></operations>
   </primitive>`;

/** Two nodes, with a group of two resources on the first and a fence device on the second. */
export const CIB = `<cib have-quorum="true" dc-uuid="1">
  <configuration>
    <crm_config/>
    <nodes>${node('1', 'east')}${node('2', 'west')}</nodes>
    <resources><primitive id="power" ${FENCER}/><group id="service">${primitive('disk')}${primitive('web')}</group></resources>
    <constraints/>
  </configuration>
  <status>
    ${present('1', 'east', known('disk', 'start', 0) + known('web', 'start', 0) + known('power', 'monitor', 7))}
    ${present('2', 'west', known('disk', 'monitor', 7) + known('web', 'monitor', 7) + known('power', 'start', 0))}
  </status>
</cib>`;

/** What a command with `--cib` says about {@link CIB} before its answer. */
export const CIB_NOTE =
  'The answer is for the configuration that the import would make. It ignores or changes: <primitive> power.\n';

/** The same cluster as a Nyx configuration file. */
export const CONFIGURATION = `cluster: demo
nodes:
  east: { id: 1, links: [10.0.0.1] }
  west: { id: 2, links: [10.0.0.2] }
key-file: /etc/nyx/cluster.key
quorum: { two-node: true }
fencing:
  power-east: { agent: fence_ipmilan, targets: [east], parameters: { ip: 10.0.9.1 } }
  power-west: { agent: fence_ipmilan, targets: [west], parameters: { ip: 10.0.9.2 } }
resources:
  service:
    group:
      disk: { agent: ocf:heartbeat:Dummy }
      web: { agent: ocf:heartbeat:Dummy }
`;
