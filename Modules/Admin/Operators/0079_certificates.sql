-- The certificate with which each node speaks HTTPS itself. Alarms are rung by another process than the one that holds it.
create table served_certificate (
    node ctext not null primary key,
    expires_at bigint not null,
    seen_at bigint not null
);
