-- Who somebody is at the company's OIDC server: the issuer, a space and the subject. Messengers keep theirs in contact, under the same names.
create table oidc_identity (
    channel ctext not null,
    address ctext not null unique,
    member ctext not null,
    vouches bigint not null default 1,
    listed bigint not null default 0,
    primary key (channel, member)
);

-- The directory named this account, and its owner has not signed in from it yet.
alter table contact add column listed bigint not null default 0;

-- The member took this link away. Only their password makes it again.
create table unlinked (
    member ctext not null,
    provider ctext not null,
    primary key (member, provider)
);

-- Who vouched for the session; null where it was opened with the password.
alter table session add column provider ctext;
update session set provider = case device when '企业微信' then 'WeCom' when '钉钉' then 'DingTalk' else 'Feishu' end where device in ('企业微信', '钉钉', '飞书');

alter table message_policy add column outside_days bigint not null default 7;
