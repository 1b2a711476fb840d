-- What Orleans keeps in the hub's database: who is in the cluster, and the queries by which its ADO.NET providers read
-- and write. Only the name and columns of orleansquery are Orleans's own. Clusters of before have made these tables
-- themselves: what is there stays, and the queries are written anew.
create table if not exists orleansquery (
    querykey text not null primary key,
    querytext text not null
);

create table if not exists orleans_cluster (
    deploymentid text not null primary key,
    version integer not null,
    changed_at timestamptz not null
);

create table if not exists orleans_silo (
    deploymentid text not null references orleans_cluster (deploymentid),
    address text not null,
    port integer not null,
    generation integer not null,
    siloname text not null,
    hostname text not null,
    status integer not null,
    proxyport integer not null,
    suspecttimes text,
    starttime timestamptz not null,
    iamalivetime timestamptz not null,
    primary key (deploymentid, address, port, generation)
);

create table orleans_state (
    grain ctext not null,
    state ctext not null,
    service ctext not null,
    payload bytea,
    version integer not null,
    primary key (grain, state, service)
);

-- By this certificate the processes of a cluster know each other. The first one makes it.
create table cluster_certificate (
    id integer not null primary key check (id = 1),
    pkcs12 bytea not null
);

delete from orleansquery;

-- The cluster's membership. Each change raises the cluster's version by one in the same statement, and happens only
-- where the version is still the one that the silo has read: of two silos that change at once, one reads again.
insert into orleansquery (querykey, querytext) values
('InsertMembershipVersionKey', $query$
with made as (
    insert into orleans_cluster (deploymentid, version, changed_at) values (@DeploymentId, 0, now())
    on conflict (deploymentid) do nothing
    returning 1)
select exists (select 1 from made)
$query$),
('InsertMembershipKey', $query$
with raised as (
    update orleans_cluster set version = version + 1, changed_at = now()
    where deploymentid = @DeploymentId and version = @Version
      and not exists (
        select 1 from orleans_silo
        where deploymentid = @DeploymentId and address = @Address and port = @Port and generation = @Generation)
    returning 1),
made as (
    insert into orleans_silo (deploymentid, address, port, generation, siloname, hostname, status, proxyport, starttime, iamalivetime)
    select @DeploymentId, @Address, @Port, @Generation, @SiloName, @HostName, @Status, @ProxyPort, @StartTime, @IAmAliveTime
    from raised
    returning 1)
select exists (select 1 from made)
$query$),
('UpdateMembershipKey', $query$
with raised as (
    update orleans_cluster set version = version + 1, changed_at = now()
    where deploymentid = @DeploymentId and version = @Version
      and exists (
        select 1 from orleans_silo
        where deploymentid = @DeploymentId and address = @Address and port = @Port and generation = @Generation)
    returning 1),
changed as (
    update orleans_silo set status = @Status, suspecttimes = @SuspectTimes, iamalivetime = @IAmAliveTime
    where deploymentid = @DeploymentId and address = @Address and port = @Port and generation = @Generation
      and exists (select 1 from raised)
    returning 1)
select exists (select 1 from changed)
$query$),
('UpdateIAmAlivetimeKey', $query$
update orleans_silo set iamalivetime = @IAmAliveTime
where deploymentid = @DeploymentId and address = @Address and port = @Port and generation = @Generation
$query$),
('MembershipReadRowKey', $query$
select c.deploymentid, s.address, s.port, s.generation, s.siloname, s.hostname, s.status, s.proxyport, s.suspecttimes,
       s.starttime, s.iamalivetime, c.version
from orleans_cluster c
left join orleans_silo s
  on s.deploymentid = c.deploymentid and s.address = @Address and s.port = @Port and s.generation = @Generation
where c.deploymentid = @DeploymentId
$query$),
('MembershipReadAllKey', $query$
select c.deploymentid, s.address, s.port, s.generation, s.siloname, s.hostname, s.status, s.proxyport, s.suspecttimes,
       s.starttime, s.iamalivetime, c.version
from orleans_cluster c
left join orleans_silo s on s.deploymentid = c.deploymentid
where c.deploymentid = @DeploymentId
$query$),
('GatewaysQueryKey', $query$
select address, proxyport, generation
from orleans_silo
where deploymentid = @DeploymentId and status = @Status and proxyport > 0
$query$),
('DeleteMembershipTableEntriesKey', $query$
with gone as (delete from orleans_silo where deploymentid = @DeploymentId)
delete from orleans_cluster where deploymentid = @DeploymentId
$query$),
('CleanupDefunctSiloEntriesKey', $query$
delete from orleans_silo
where deploymentid = @DeploymentId and iamalivetime < @IAmAliveTime and status <> 3
$query$);
