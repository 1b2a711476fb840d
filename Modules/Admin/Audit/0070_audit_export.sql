-- How far the audit has been sent to a file or a syslog server.
create table audit_export (
    -- The file's path or the server's address: a new one gets the whole chain.
    sink ctext not null primary key,
    position bigint not null,
    -- Since when it has failed, and why.
    failed_at bigint,
    why ctext not null
);
