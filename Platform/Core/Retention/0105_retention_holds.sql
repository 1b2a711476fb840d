-- What was stored before the hub had retention rules. They pass over it until its kind is confirmed.
alter table gathering add column predates_retention bigint not null default 0;
alter table media add column predates_retention bigint not null default 0;

create table retention_confirmed (
    kind ctext not null primary key,
    at bigint not null
);

-- Either the rules come with this upgrade, or they came with an earlier one to a database from before there was a schema_floor.
update gathering set predates_retention = 1
where @UpgradeFrom < 76 or summoned_at < (
    select applied_at from schema_version where version = 76 and not exists (select 1 from schema_floor where version = 1));
update media set predates_retention = 1
where @UpgradeFrom < 76 or created_at < (
    select applied_at from schema_version where version = 76 and not exists (select 1 from schema_floor where version = 1));

create index gathering_predates_retention on gathering (closed_at) where predates_retention = 1;
create index media_predates_retention on media (created_at) where predates_retention = 1;
