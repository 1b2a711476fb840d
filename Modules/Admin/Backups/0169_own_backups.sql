-- Counts the backups, because their dates may be wrong. 0 for those from before there was a counter.
alter table backup add column number bigint not null default 0;

-- Backups of this hub that the table backup does not list: rotated away here, or taken over from an earlier run of the hub.
create table known_backup (
    at bigint not null,
    audit_head ctext not null,
    primary key (at, audit_head)
);
insert into known_backup (at, audit_head) select distinct at, detail from audit where action = 'backup.write';

-- Where the database lay when it last counted as the real one. A copy of it finds another place here.
alter table daily_backup add column home ctext;
-- After a take-over, as after a restore, the backups that a place holds when it is first looked at are this hub's.
alter table daily_backup add column adopts bigint not null default 0;

-- The places that daily backups have looked at, and the backups found there that another copy of this hub wrote.
create table backup_place (
    place ctext not null primary key,
    strangers ctext not null
);
