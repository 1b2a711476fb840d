namespace Modules.Supervision;

internal static class ContactRefusals
{
    public static readonly Refusal LinkInvalid = new(
        "link.invalid",
        "这个链接无效或已失效。请向给你链接的人再要一个。",
        "This link is not valid, or no longer valid. Ask whoever gave it to you.",
        404
    );

    public static readonly Refusal Name = new("contact.name", "请填写姓名。", "Enter a name.", 400);

    public static readonly Refusal Text = new("contact.text", "请填写内容。", "Write a text.", 400);

    public static readonly Refusal Year = new(
        "contact.year",
        "链接最多有效一年，最后一天不能早于今天。",
        "A link is valid for at most one year, and its last day can't be in the past.",
        400
    );

    public static readonly Refusal There = new(
        "contact.there",
        "这家企业已经有联系人。请先看看是谁发的链接；要换人，先撤销。",
        "This enterprise already has a contact. See who gave the link, and revoke it before you give another."
    );

    public static readonly Refusal Gone = new(
        "contact.gone",
        "这个链接已经撤销或到期。",
        "This link has already been revoked or has expired."
    );

    public static readonly Refusal Policy = new(
        "contact.policy",
        "合格分是 1 到 100，答复期限是 1 到 60 个工作日，生效日不能早于今天。",
        "The pass mark is 1 to 100, the time to answer 1 to 60 working days, and the start can't be in the past.",
        400
    );
}
