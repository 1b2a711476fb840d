namespace Modules.Registry;

internal static class CorrectionRefusals
{
    public static readonly Refusal Figure = new(
        "correction.figure",
        "这个数字超出了可能的范围，或格式不对：次数填整数，学时以 0.5 为单位。",
        "This figure is out of range or malformed. Counts are whole numbers, and hours go in steps of 0.5.",
        400
    );

    public static readonly Refusal Value = new(
        "correction.value",
        "更正内容的格式不对，例如手机号应为 11 位。",
        "The corrected value is malformed: a mobile number, for example, has 11 digits.",
        400
    );

    public static readonly Refusal Reason = new("correction.reason", "请写明理由。", "A reason is needed.", 400);

    public static readonly Refusal Phone = new(
        "correction.phone",
        "这个手机号已登记在别人名下，要先更正那一条。",
        "This phone number is on record for somebody else. That entry has to be corrected first."
    );

    public static readonly Refusal Same = new(
        "correction.same",
        "更正内容与现在的相同。",
        "This is already the value on record."
    );

    public static readonly Refusal Running = new(
        "correction.running",
        "这一项已有更正申请在办理。",
        "A correction of this field is already in progress."
    );

    public static readonly Refusal Decided = new(
        "correction.decided",
        "这项更正申请已经办结。",
        "This correction has already been decided."
    );

    public static readonly Refusal Entered = new(
        "correction.entered",
        "这个数字由你登记或答复过，请由另一位负责人办理。",
        "You entered this figure or have answered about it before; another officer has to decide.",
        403
    );

    public static readonly Refusal Named = new(
        "correction.named",
        "这条异议提到了你，请由另一位负责人办理。",
        "This dispute names you; another officer has to decide.",
        403
    );

    public static readonly Refusal Final = new(
        "correction.final",
        "上一级组织已经答复，这个数字不能再提。",
        "The organisation above has answered; this figure can't be disputed again."
    );

    public static readonly Refusal NamesEverybody = new(
        "correction.names-everybody",
        "说明里提到的负责人不能办理，系统里又没有别的负责人。请删去其中的姓名和职务，或直接向上级党组织反映。",
        "An officer whom your note names can't decide this, and Hub has no other. Leave names and posts out, or turn to the level above."
    );
}
