-- Media that lie in the S3 bucket. No name is used twice, so deleting an object never hits one that is being stored,
-- nor one that another hub has stored.
create table media_object (
    -- Its key, behind S3:Prefix.
    name ctext not null primary key,
    sha256 ctext not null,
    bytes bigint not null,
    -- Writing, Stored, Left (its bytes are back in the hub) or Deleting.
    state ctext not null,
    created_at bigint not null,
    -- Saving the same bytes again makes it young.
    saved_at bigint not null,
    -- When the hub found that it no longer needs the object.
    unused_at bigint
);
create index media_object_sha256 on media_object (sha256);

-- Backups that refer to the bucket. What was in use at that moment stays there until kept_until.
create table media_pin (
    at bigint not null primary key,
    kept_until bigint not null
);
