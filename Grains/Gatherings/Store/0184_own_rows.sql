-- An organisation's meetings and a member's leave are found without reading those of all years.
create index gathering_node on gathering (node, opened_at);
create index excuse_member on excuse (member);
