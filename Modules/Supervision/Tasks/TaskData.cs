namespace Modules.Supervision;

internal sealed class TaskData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [TaskReminders, OversightSteps];

    private static MyDataPart TaskReminders =>
        MyDataPart.OpenToUnconfirmed(
            "taskReminders",
            "任务提醒",
            ["task_reminder"],
            """
            select m.title, r.kind, r.deadline, r.at from task_reminder r join task_measure m on m.id = r.measure
                where r.member = @Member order by r.at
            """
        );

    private static MyDataPart OversightSteps =>
        MyDataPart.OpenToUnconfirmed(
            "oversightSteps",
            "任务和整改记录",
            ["task_step", "finding_step"],
            """
            select 'Task' as what, step, text, at from task_step where actor = @Member
            union all select 'Finding', step, text, at from finding_step where actor = @Member order by at
            """
        );
}
