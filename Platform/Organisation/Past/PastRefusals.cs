namespace Platform.Organisation;

public static class PastRefusals
{
    public static readonly Refusal Days = new(
        "past.days",
        "日期对不上：最后一天要在今天以前，且不早于第一天；回来或到别的支部的日期要在最后一天之后。",
        "The days don't fit. The last day is before today and not before the first, and a return or the next branch comes after it.",
        400
    );

    public static readonly Refusal InHub = new(
        "past.in-hub",
        "这里只补登此人录入系统以前的经历。此后的变动请办理组织关系转接，或在名册里登记离开。",
        "Only the time before the person was entered can be added here. A later change takes a transfer, or an end on the roster."
    );

    public static readonly Refusal Return = new(
        "past.return",
        "请填写回到本支部的日期。没有回来的，请在名册里登记离开。",
        "Give the day on which they came back. If they didn't, end their membership on the roster.",
        400
    );

    public static readonly Refusal Person = new(
        "past.person",
        "请选择本支部的一位党员，或填写已离开的人的姓名。",
        "Choose somebody of this branch, or give the name of somebody who has left.",
        400
    );

    public static readonly Refusal Place = new(
        "past.place",
        "请选择本支部的党小组，或同一上级下面的另一个党支部。",
        "Choose one of this branch's groups, or another branch under the same organisation.",
        400
    );

    public static readonly Refusal NotThere = new(
        "past.not-there",
        "在那个支部找不到唯一的一位同名党员。请核对姓名，或请那个支部登记“从别的支部转来”。",
        "That branch has nobody of this name whom you can choose, or several. Check the name, or ask that branch to enter the move."
    );

    public static readonly Refusal Namesake = new(
        "past.namesake",
        "本支部已经有过同名的人。如果是另一个人，请勾选“同名的另一个人”；如果此人还在名册上，请在名册里登记离开。",
        "The branch has had somebody of this name. Tick “a namesake” if this is another person. If they are still on the roster, end their membership there."
    );

    public static readonly Refusal InSister = new(
        "past.in-sister",
        "同一上级下面的另一个支部里有这个姓名。如果就是此人，请在“去了哪里”选那个支部；如果不是，请勾选“同名的另一个人”。",
        "Another branch under the same organisation has somebody of this name. If that is them, choose that branch. If not, tick “a namesake”."
    );

    public static readonly Refusal Overlap = new(
        "past.overlap",
        "这段时间已经登记过此人所在的支部，请更正或撤回原来的那一条。",
        "Their branch in this time is entered already. Correct or withdraw that entry."
    );
}

/// <summary>Names in the audit. They are stored; never rename one.</summary>
public static class PastActions
{
    public const string Change = "roll.past";
    public const string ConfirmYear = "roll.confirm-year";
}
