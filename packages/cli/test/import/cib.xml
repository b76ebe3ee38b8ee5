<cib validate-with="pacemaker-3.9" epoch="42" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="o1" name="cluster-name" value="office"/>
        <nvpair id="o2" name="stonith-enabled" value="true"/>
        <nvpair id="o3" name="no-quorum-policy" value="stop"/>
        <nvpair id="o4" name="batch-limit" value="30"/>
        <nvpair id="o5" name="dc-version" value="2.1.5-a3f44794f94"/>
      </cluster_property_set>
      <cluster_property_set id="at-night">
        <rule id="at-night-r" score="0">
          <date_expression id="at-night-d" operation="date_spec">
            <date_spec id="at-night-s" hours="22-"/>
          </date_expression>
        </rule>
        <nvpair id="an1" name="no-quorum-policy" value="freeze"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alpha"/>
      <node id="2" uname="beta"/>
    </nodes>
    <resources>
      <primitive id="fence-alpha" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-alpha-i">
          <nvpair id="fa1" name="ip" value="10.0.9.1"/>
          <nvpair id="fa2" name="username" value="nyx"/>
          <nvpair id="fa3" name="password" value="geheim"/>
          <nvpair id="fa4" name="pcmk_host_list" value="alpha"/>
        </instance_attributes>
      </primitive>
      <primitive id="fence-beta" class="stonith" type="fence_ipmilan">
        <instance_attributes id="fence-beta-i">
          <nvpair id="fb1" name="ip" value="10.0.9.2"/>
          <nvpair id="fb2" name="username" value="nyx"/>
          <nvpair id="fb3" name="password" value="auch-geheim"/>
          <nvpair id="fb4" name="pcmk_host_list" value="beta"/>
        </instance_attributes>
      </primitive>
      <clone id="disk-clone">
        <meta_attributes id="disk-clone-m">
          <nvpair id="dm1" name="promotable" value="true"/>
          <nvpair id="dm2" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="disk" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="disk-i">
            <nvpair id="di1" name="drbd_resource" value="r0"/>
          </instance_attributes>
          <operations>
            <op id="disk-monitor-p" name="monitor" interval="29s" role="Promoted"/>
            <op id="disk-monitor-u" name="monitor" interval="31s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <group id="site">
        <primitive id="files" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="files-i">
            <nvpair id="fi1" name="device" value="/dev/drbd0"/>
            <nvpair id="fi2" name="directory" value="/srv/site"/>
            <nvpair id="fi3" name="fstype" value="ext4"/>
          </instance_attributes>
        </primitive>
        <primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="address-i">
            <nvpair id="ai1" name="ip" value="192.0.2.10"/>
          </instance_attributes>
          <instance_attributes id="address-old" score="1">
            <rule id="address-old-r" score="0">
              <expression id="address-old-e" attribute="model" operation="eq" value="old"/>
            </rule>
            <nvpair id="ai2" name="nic" value="eth0"/>
          </instance_attributes>
          <operations>
            <op id="address-monitor" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
      </group>
      <bundle id="proxy">
        <docker image="haproxy:2" replicas="1"/>
      </bundle>
      <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
    </resources>
    <constraints>
      <rsc_colocation id="c1" rsc="site" with-rsc="disk-clone" with-rsc-role="Promoted" score="INFINITY" influence="false"/>
      <rsc_order id="c2" first="disk-clone" first-action="promote" then="site" then-action="start"/>
      <rsc_location id="c3" rsc="site">
        <rule id="c3-rule" score="-INFINITY" boolean-op="or">
          <expression id="c3-a" attribute="pingd" operation="lt" value="1"/>
          <expression id="c3-b" attribute="pingd" operation="not_defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="c5" rsc="site">
        <rule id="c5-rule" score-attribute="speed">
          <expression id="c5-a" attribute="speed" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="c4" rsc="disk-clone" node="alpha" score="50" role="Promoted"/>
    </constraints>
    <alerts>
      <alert id="log-events" path="/etc/pacemaker/alert_file.sh">
        <select>
          <select_fencing/>
          <select_nodes/>
        </select>
        <meta_attributes id="log-m">
          <nvpair id="lm1" name="timestamp-format" value="%H:%M"/>
        </meta_attributes>
        <recipient id="log-file" value="/var/log/alerts.log"/>
        <recipient id="log-file-2" value="/srv/alerts.log"/>
      </alert>
      <alert id="pager" path="/etc/pacemaker/alert_pager.sh">
        <select>
          <select_fencing/>
          <select_nodes/>
          <select_resources/>
          <select_attributes>
            <attribute id="pager-a" name="pingd"/>
          </select_attributes>
        </select>
        <instance_attributes id="pager-i">
          <nvpair id="pi1" name="service" value="ops"/>
          <nvpair id="pi2" name="api_token" value="geheim-3"/>
        </instance_attributes>
        <recipient id="pager-night" value="ops-night">
          <meta_attributes id="night-m">
            <nvpair id="nm1" name="timeout" value="1min"/>
          </meta_attributes>
          <instance_attributes id="night-i">
            <nvpair id="ni1" name="service" value="ops-night"/>
          </instance_attributes>
        </recipient>
        <recipient id="pager-day" value="ops-day"/>
        <recipient id="pager-old" value="nobody">
          <meta_attributes id="old-m">
            <nvpair id="om1" name="enabled" value="false"/>
          </meta_attributes>
        </recipient>
      </alert>
    </alerts>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="ro1" name="resource-stickiness" value="100"/>
      </meta_attributes>
      <meta_attributes id="rsc-night" score="1">
        <rule id="night" score="0">
          <date_expression id="night-d" operation="date_spec">
            <date_spec id="night-s" weekdays="6" hours="22-"/>
          </date_expression>
        </rule>
        <nvpair id="rn1" name="resource-stickiness" value="0"/>
        <nvpair id="rn2" name="is-managed" value="true"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status/>
</cib>
