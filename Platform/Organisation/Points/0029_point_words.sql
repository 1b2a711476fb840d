update point_rule set zh = '在活动中发言' where id = 'spoke' and zh = '发言被采纳';
