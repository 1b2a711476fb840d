-- ended_session also lists a session whose time was cut short, or whose member must now set a password.
select 1;
