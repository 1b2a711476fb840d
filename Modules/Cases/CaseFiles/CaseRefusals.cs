namespace Modules.Cases;

public static class CaseRefusals
{
    public static readonly Refusal Text = new(
        "case.text",
        $"请填写内容，最多 {CaseFile.MaxText} 个字。",
        $"Write something, in at most {CaseFile.MaxText} characters.",
        400
    );

    public static readonly Refusal Subject = new(
        "case.subject",
        "请用一句话写明是什么事。",
        "Say in one line what it is about.",
        400
    );

    public static readonly Refusal Readers = new(
        "case.readers",
        "请选择这段话给谁看。",
        "Choose who reads this text.",
        400
    );

    public static readonly Refusal Answer = new(
        "case.answer",
        "答复须写明结论、查明的情况、决定、依据和下一步可以怎么做。",
        "An answer needs its outcome, the findings, the decision, the rule and what the filer can do next.",
        400
    );

    public static readonly Refusal Decline = new(
        "case.decline",
        "不予受理须写明理由，以及应当找哪个单位。",
        "Declining needs a reason and the name of the body that is responsible.",
        400
    );

    public static readonly Refusal CasesOpen = new(
        "case.too-many",
        "同一类事项最多同时办 5 件，请等其中一件办结。",
        "You can have 5 open cases of a kind. Wait until one of them is closed."
    );

    public static readonly Refusal Full = new(
        "case.full",
        "你在这件事里的留言已满 100 条。",
        "You have written 100 texts in this case, which is the limit."
    );

    public static readonly Refusal NoDesk = new(
        "case.no-desk",
        "系统内没有与此事无关的负责人可以办理。请向上一级党委或纪委反映，或拨打 12388。",
        "Everybody in the hub who could handle this is involved. Turn to the Party committee or the discipline inspection commission above, or call 12388."
    );

    public static readonly Refusal DeskOnly = new(
        "case.desk-only",
        "这一步由承办方来做。",
        "This step is for those who handle the case.",
        403
    );

    public static readonly Refusal FilerOnly = new(
        "case.filer-only",
        "这一步只有提出的人能做。",
        "Only the person who filed the case can do this.",
        403
    );

    public static readonly Refusal CodeOfficer = new(
        "case.code-officer",
        "查询码和专用链接只能由本人使用。经办人员请从“待办”办理；如果你就是本人，请先退出登录。",
        "A code or personal link is for its holder alone. Officers work from the desk; if it is your own, sign out first.",
        403
    );

    public static readonly Refusal Taken = new(
        "case.taken",
        "这件事已由另一位同志接手。",
        "Another officer has taken this case."
    );

    public static readonly Refusal MovedOn = new(
        "case.moved-on",
        "现在不能做这一步，请看最新进展。",
        "This can't be done now. Look at where the case stands."
    );

    public static readonly Refusal LimitValues = new(
        "case.limit-values",
        "时限为 1 至 365 天，最早明天、最晚两年内生效，并写明依据。",
        "Choose 1 to 365 days and a start from tomorrow and within two years, and name the source.",
        400
    );

    public static readonly Refusal Promise = new(
        "case.promise",
        "请写明哪天前办好，最晚在一年以内。已办结的事不能再定期限。",
        "Say by which day it will be done, within a year. A closed case gets no new date.",
        400
    );

    public static readonly Refusal AccordChanged = new(
        "accord.changed",
        "文本已有新的一版，请看过再确认。",
        "There is a newer version. Read it before you accept."
    );

    public static readonly Refusal AccordFull = new(
        "accord.full",
        "已经有 50 版，不能再改了。",
        "There are 50 versions already, which is the limit."
    );
}
