namespace Modules.Cases;

public static class ConsultationRefusals
{
    public static readonly Refusal Unanswered = new(
        "consultation.unanswered",
        "对方还在等答复，请先答复再办结。",
        "The member is still waiting. Reply before you close it."
    );

    public static readonly Refusal InTime = new(
        "consultation.in-time",
        "超过答复时限还没有答复的，才可以再问上级。",
        "You can ask the committee above once the time for a reply has passed without one."
    );

    public static readonly Refusal NoneAbove = new(
        "consultation.none-above",
        "系统内没有更上一级的班子可以问。",
        "There is no committee above this one in the hub."
    );

    public static readonly Refusal DeskHours = new(
        "desk.hours",
        "请填写起止钟点和依据，生效日期从明天起，两年以内。",
        "Give the hours and the source. They can start from tomorrow, and within two years.",
        400
    );

    public static readonly Refusal DeskRota = new(
        "desk.rota",
        "值班表由书记或副书记安排。",
        "The secretary or a deputy sets the rota.",
        403
    );

    public static readonly Refusal DeskRotaOfficers = new(
        "desk.rota-officers",
        "只能安排本组织现任的班子成员值班。",
        "Only present members of this committee can be on its rota.",
        400
    );

    public static readonly Refusal Subject = new(
        "consultation.subject",
        "请填写要咨询的事。",
        "A question needs a subject.",
        400
    );

    public static readonly Refusal NoDesk = new(
        "consultation.no-desk",
        "你所在的组织还没有登记班子成员，请联系上级组织。",
        "Your organisation has no committee on record yet. Please contact the organisation above."
    );

    public static readonly Refusal TooMany = new(
        "consultation.too-many",
        "未办结的咨询已有 5 件，请先办结其中一件。",
        "Five consultations are still open; please close one first."
    );

    public static readonly Refusal Closed = new(
        "consultation.closed",
        "咨询已办结；本人可以重新打开。",
        "The consultation is closed; the member may reopen it."
    );

    public static readonly Refusal Open = new(
        "consultation.open",
        "咨询办结后才能评价。",
        "You can say whether it helped once the consultation is closed."
    );

    public static readonly Refusal Taken = new(
        "consultation.taken",
        "已有其他负责人接手。",
        "Another officer is already handling this."
    );

    public static readonly Refusal Hand = new(
        "consultation.hand",
        "这件咨询由其他负责人办理，请先接手或请其转交。",
        "Another officer is handling this. Take it over first, or ask them to hand it over."
    );

    public static readonly Refusal Officer = new(
        "consultation.officer",
        "只能转交给本组织班子里能看到这件咨询的其他成员。",
        "It can be handed only to another officer of the same committee who can read it.",
        400
    );

    public static readonly Refusal Reader = new(
        "consultation.reader",
        "请选择本组织班子的一位成员。",
        "Please choose an officer of this committee.",
        400
    );

    public static readonly Refusal MemberOnly = new(
        "consultation.member-only",
        "只有咨询的本人可以这样做。",
        "Only the member who asked may do this.",
        403
    );

    public static readonly Refusal Moved = new(
        "consultation.moved",
        "咨询人已转到其他组织，原来的咨询只能查看。",
        "The member has moved to another organisation. The old conversation can only be read."
    );

    public static readonly Refusal Full = new(
        "consultation.full",
        "这件咨询内容已满，请另开一件。",
        "This consultation is full; please open another."
    );
}
