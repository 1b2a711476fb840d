-- How each background job is doing. Written when that changes, and otherwise once a minute.
create table job_state (
    job ctext not null,
    -- Empty for a job that runs once for the whole hub.
    node ctext not null,
    reported_at bigint not null,
    state ctext not null,
    succeeded_at bigint,
    failing_since bigint,
    failed_at bigint,
    failures bigint not null,
    fault_id ctext,
    primary key (job, node)
);
