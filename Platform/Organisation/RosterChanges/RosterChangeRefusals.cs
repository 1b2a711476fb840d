namespace Platform.Organisation;

public static class RosterChangeRefusals
{
    public static readonly Refusal Name = new(
        "roll.name",
        "请填写姓名，不能含数字或符号。",
        "A name is needed, without digits or symbols.",
        400
    );

    public static readonly Refusal Phone = new(
        "roll.phone",
        "手机号的格式不对，应为 11 位。",
        "The phone number is malformed. A mobile number has 11 digits.",
        400
    );

    public static readonly Refusal Day = new(
        "roll.day",
        "日期的格式不对，或者晚于今天。",
        "The date is malformed or in the future.",
        400
    );

    public static readonly Refusal DayOrder = new(
        "roll.day-order",
        "入党日期不能晚于转正日期。请核对，或者先更正另一个日期。",
        "The day of joining cannot be after the day of confirmation. Check it, or correct the other day first.",
        400
    );

    public static readonly Refusal Confirmed = new(
        "roll.confirmed",
        "转正日期要写成 2025-07-01 的样子，不能晚于今天，也不能早于入党日期。",
        "Write the day of confirmation like 2025-07-01. It is neither after today nor before the day of joining.",
        400
    );

    public static readonly Refusal Arrived = new(
        "roll.arrived",
        "转入日期要写到日，如 2026-05-18，且不能晚于此人录入系统的那一天。此后的调动以组织关系转接为准。",
        "Write the day of arrival in full, like 2026-05-18. It is not after this person was entered. Later moves are recorded by transfers.",
        400
    );
    public static readonly Refusal EnteredAgain = new(
        "roll.entered-again",
        "此人后来又录入了一次，撤回会让名册上有两条记录。请先删除后录入的那一条。",
        "This person has been entered again since, so undoing would list them twice. Remove the later record first."
    );
    public static readonly Refusal BeforeJoining = new(
        "roll.before-joining",
        "离开的日期早于入党日期。",
        "The last day lies before the day of joining the Party.",
        400
    );

    public static readonly Refusal Department = new(
        "roll.department",
        "部门不能太长，也不能含有身份证号。",
        "Keep the department short, and without an identity-card number.",
        400
    );

    public static readonly Refusal Reason = new("roll.reason", "请写明原因。", "A reason is needed.", 400);

    public static readonly Refusal People = new(
        "roll.people",
        "请选择 1 到 200 人。",
        "Choose between 1 and 200 people.",
        400
    );

    public static readonly Refusal Same = new("roll.same", "没有任何改动。", "Nothing would change.");

    public static readonly Refusal PhoneTaken = new(
        "roll.phone-taken",
        "这个手机号已登记在别人名下。如果是同一个人，请把两条记录合并；否则先更正那一条。",
        "This phone number is on record for somebody else. Merge the two records if they are one person, or correct the other first."
    );

    public static readonly Refusal Post = new(
        "roll.post",
        "此人担任委员职务，须是在册的正式党员。请先在“职务”里免去职务。",
        "This person sits on a committee, which takes a registered full member. End the post first."
    );

    public static readonly Refusal Group = new(
        "roll.group",
        "只能分到本支部的党小组。换支部请办理组织关系转接。",
        "People can only be put into a group of their own branch. A change of branch takes a transfer."
    );

    public static readonly Refusal Waiting = new(
        "roll.waiting",
        "同样的变更已在等待确认，可以在“变更记录”里撤回。",
        "Such a change already waits for confirmation. It can be withdrawn under Changes."
    );

    public static readonly Refusal KeepUsed = new(
        "roll.keep-used",
        "要保留的记录从未登录，另一条的账号却在使用。请保留在用的那一条，合并后再更正资料。",
        "The record to keep was never used, but the other has an account in use. Keep that one, and correct its details afterwards."
    );

    public static readonly Refusal Settled = new(
        "roll.settled",
        "这项变更已经处理过了。",
        "This change has already been dealt with."
    );

    public static readonly Refusal Stale = new(
        "roll.stale",
        "此人的记录后来又有变动，这项变更不再适用。",
        "The person's record has changed since, so this change no longer applies."
    );

    public static readonly Refusal Confirmer = new(
        "roll.confirmer",
        "这项变更不由你确认。",
        "This change is for somebody else to confirm.",
        403
    );

    public static readonly Refusal UndoAbove = new(
        "roll.undo-above",
        "撤回会改变有表决权的人数，须由上级组织办理。",
        "Undoing this changes who votes, so it is for the level above.",
        403
    );

    public static readonly Refusal UndoConfirmed = new(
        "roll.undo-confirmed",
        "这一项不能由你一人改回。请在此人的档案里再修改一次，由本人或另一位干部确认。",
        "You cannot put this back alone. Change it again in the person's file, for them or a second officer to confirm.",
        403
    );

    public static readonly Refusal NumberTaken = new(
        "roll.number-taken",
        "此人后来又被导入了一次，登记号码已在另一条记录上。",
        "This person has been imported again since, and the other record has their registration number."
    );

    public static readonly Refusal ImportOver = new(
        "roll.import-over",
        "这次导入已经撤回，或已超过 30 天。误录的人仍可在名册里删除。",
        "This import has been undone, or is more than 30 days old. People entered by mistake can still be removed on the roster."
    );

    public static readonly Refusal ImportLarge = new(
        "roll.import-large",
        "超过 20,000 人的导入不能撤回，请恢复导入前的备份。",
        "An import of more than 20,000 people cannot be undone. Restore a backup from before it."
    );

    public static readonly Refusal Branch = new(
        "roll.branch",
        "请选择此人现在所在支部以外的支部。",
        "Choose a branch other than the one that this person is in.",
        400
    );

    public static readonly Refusal BranchPost = new(
        "roll.branch-post",
        "此人担任职务，请先在“职务”里免去，再修改所在支部。",
        "This person holds a post. End it before you correct the branch."
    );

    public static readonly Refusal BranchTransfer = new(
        "roll.branch-transfer",
        "此人办过转接，或者录入已超过 30 天并参加过会议或交过党费。换支部请办理组织关系转接。",
        "This person has been transferred before, or was entered over 30 days ago and has attended or paid. A change of branch takes a transfer."
    );

    public static readonly Refusal BranchAbove = new(
        "roll.branch-above",
        "两个支部的共同上级没有可以确认的干部，请办理组织关系转接。",
        "No officer above both branches could confirm this. Use a transfer."
    );

    public static readonly Refusal BranchNamesake = new(
        "roll.branch-namesake",
        "那个支部已有同名的人。如果是同一个人，请合并两条记录；否则请注明不是同一个人。",
        "That branch has somebody of the same name. Merge the two records if they are one person, or state that they are not."
    );
}
