-- As in dues_month, so that an undo gives a month back to the branch that it was owed to.
alter table dues_month_kept add column first_node ctext;
