namespace Grains.Gatherings;

/// <summary>
/// The errors about a meeting's agenda, chair and minute-taker. Each refusal has a stable code, a Chinese and an
/// English message for the user, and optionally an HTTP status.
/// </summary>
public static class AgendaRefusals
{
    public static readonly Refusal ChairNamed = new(
        "chair.named",
        "有表决的会议由本组织的书记，或书记委托的副书记、委员召集和主持。",
        "A meeting that votes is called and chaired by the organisation's own secretary, or by a deputy or committee member the secretary has named.",
        403
    );

    public static readonly Refusal ChairOnly = new(
        "chair.only",
        "只有主持人可以这样做。",
        "Only the chair can do this.",
        403
    );

    public static readonly Refusal ChairHere = new(
        "chair.here",
        "主持人离开满 3 分钟后才能接替。",
        "You can take over once the chair has been gone for 3 minutes."
    );

    public static readonly Refusal StandInSecretary = new(
        "chair.secretary-only",
        "只有本组织的书记可以委托他人主持。",
        "Only the organisation's secretary can name someone else to chair.",
        403
    );

    public static readonly Refusal StandInPost = new(
        "chair.post",
        "只能委托本组织的副书记或委员。",
        "You can only name a deputy or a member of this committee.",
        400
    );

    public static readonly Refusal Recorder = new(
        "agenda.recorder",
        "记录人应是本组织的成员或参会人员。",
        "The minute-taker must belong to this organisation or be invited to the meeting.",
        400
    );

    public static readonly Refusal RecorderOnly = new(
        "agenda.recorder-only",
        "只有记录人和负责人可以记录要点。",
        "Only the minute-taker and officers can take notes.",
        403
    );

    public static readonly Refusal Agenda = new(
        "agenda.form",
        $"议程最多 {AgendaItem.Max} 项，每项 1 到 {AgendaItem.TitleCodePoints} 个字。",
        $"An agenda has up to {AgendaItem.Max} items of 1 to {AgendaItem.TitleCodePoints} characters each.",
        400
    );

    public static readonly Refusal Study = new(
        "agenda.study",
        "这份学习材料不存在或已撤回。",
        "That study material doesn't exist or was withdrawn.",
        400
    );

    public static readonly Refusal Fixed = new(
        "agenda.fixed",
        "会议开始后只能在最后增加议程。",
        "Once the meeting is open, items can only be added at the end."
    );

    public static readonly Refusal Item = new(
        "agenda.item",
        "议程里没有这一项。",
        "There is no such item on the agenda.",
        400
    );

    public static readonly Refusal ClerkPlans = new(
        "meeting.clerk-plans",
        "党务干事可以安排有表决的会议，但要由主持人宣布开始。请选一个以后的时间。",
        "A clerk can plan a meeting that votes, but only its chair can start it now. Please choose a later time.",
        403
    );

    public static readonly Refusal NoChair = new(
        "meeting.no-chair",
        "本组织还没有书记或副书记，没有人可以主持这次会议。",
        "This organisation has neither a secretary nor a deputy, so nobody could chair the meeting."
    );
}
