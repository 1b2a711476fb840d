-- Backups that were made of this database, by the moment whose state they hold.
create table backup (
    at bigint not null primary key,
    file ctext not null,
    bytes bigint not null,
    seconds bigint not null,
    audit_head ctext not null
);

-- At most one row: this database was restored. Until that is confirmed as the real system, nothing leaves the hub.
create table restored (
    at bigint not null primary key,
    backup_at bigint not null,
    -- Secrets that could not be opened, as JSON.
    lost ctext not null,
    confirmed_at bigint,
    confirmed_by ctext
);
