namespace Modules.Registry;

internal static class TransferRefusals
{
    public static readonly Refusal Running = new(
        "transfer.running",
        "已有一件正在办理的转接，办结或撤回后才能再申请。",
        "A transfer is already under way. You can start another when it has ended."
    );

    public static readonly Refusal Target = new(
        "transfer.target",
        "请选择要转入的党支部，不能是现在所在的支部。",
        "Please choose the branch to move to; it cannot be the one you are in.",
        400
    );

    public static readonly Refusal Text = new(
        "transfer.text",
        "请检查单位名称、联系方式、说明和介绍信编号。",
        "Check the unit's name, the contact details, the note and the letter's number.",
        400
    );

    public static readonly Refusal Member = new(
        "transfer.member",
        "只有党员可以转接组织关系。",
        "Only Party members can transfer their membership.",
        403
    );

    public static readonly Refusal Owner = new(
        "transfer.owner",
        "只有本人可以这样做。",
        "Only the member may do this.",
        403
    );

    public static readonly Refusal Hands = new(
        "transfer.hands",
        "现在不由你办理这一步。",
        "You can't do this step at the moment.",
        403
    );

    public static readonly Refusal Twice = new(
        "transfer.second-officer",
        "你已代表转出支部同意，这一步请另一位负责人办理。",
        "You have agreed for the member's branch, so another officer has to take this step.",
        403
    );

    public static readonly Refusal Self = new(
        "transfer.self",
        "不能办理自己的转接，请由其他负责人办理。",
        "You can't decide your own transfer; another officer has to.",
        403
    );

    public static readonly Refusal State = new(
        "transfer.state",
        "办理进度已有变化，请刷新后再看。",
        "This transfer has changed in the meantime. Please reload."
    );

    public static readonly Refusal Closed = new("transfer.closed", "这件转接已经结束。", "The transfer has ended.");

    public static readonly Refusal Reason = new(
        "transfer.reason",
        "退回须写明理由。",
        "Returning it needs a reason.",
        400
    );

    public static readonly Refusal Letter = new(
        "transfer.letter",
        "请填写介绍信编号，最多 40 个字符；有效期为 1 到 90 天。",
        "Please enter the letter's number (at most 40 characters) and 1 to 90 days of validity.",
        400
    );

    public static readonly Refusal Paper = new(
        "transfer.paper",
        "照片不存在、不属于你，或这份材料已经核验。",
        "The picture doesn't exist or isn't yours, or the paper has already been verified.",
        400
    );

    public static readonly Refusal PartnerCard = new(
        "partner.card",
        "这不是另一套系统的名片。请对方运维人员重新复制一次。",
        "This is not the card of another installation. Ask its operator to copy it again.",
        400
    );

    public static readonly Refusal LetterForged = new(
        "letter.forged",
        "内容不完整或被改动过。请重新扫码。",
        "The text is incomplete or has been changed. Scan the code again.",
        400
    );

    public static readonly Refusal LetterStranger = new(
        "letter.stranger",
        "还不认识签发它的系统。请双方运维人员先在「往来系统」里交换名片。",
        "This hub doesn't know the one that signed it. Both operators have to exchange cards under Partner hubs first.",
        400
    );

    public static readonly Refusal LetterElsewhere = new(
        "letter.elsewhere",
        "这份介绍信或回执不是开给本系统的。",
        "This letter or receipt is meant for another installation.",
        400
    );

    public static readonly Refusal LetterExpired = new(
        "letter.expired",
        "介绍信已过有效期，请原单位重新开具。",
        "The letter has expired. The old organisation has to issue a new one."
    );

    public static readonly Refusal LetterUsed = new(
        "letter.used",
        "这份介绍信已由另一个党委登记。",
        "Another committee has already taken this letter."
    );

    public static readonly Refusal LetterRegistered = new(
        "letter.registered",
        "这名党员的组织关系已经在本系统在册。",
        "This member is already registered here."
    );

    public static readonly Refusal LetterOut = new(
        "letter.out",
        "介绍信已经开出，不能自行撤回。请联系开具介绍信的党委。",
        "The letter has been issued, so you can't withdraw the transfer yourself. Ask the committee that issued it."
    );

    public static readonly Refusal LetterCommittee = new(
        "letter.committee",
        "介绍信由接收支部的上级党委登记。",
        "The letter is taken by the committee above the branch.",
        403
    );

    public static readonly Refusal Unit = new(
        "transfer.unit",
        "整体转接的单位应有 1 到 2000 名党员，且名单没有变化。",
        "A whole unit can have 1 to 2,000 members, and its roster must not have changed."
    );

    public static readonly Refusal Pocket = new(
        "transfer.pocket",
        "只有组织关系不在册、或介绍信还没有交到的党员需要联系。",
        "Only members who are not registered or have not presented their letter can be contacted here."
    );

    public static readonly Refusal PocketSoon = new(
        "pocket.soon",
        "30 天内已有人邀请或寻访过这位党员，名单上写着是谁。每 30 天最多一次。",
        "Somebody has invited or visited this member in the last 30 days; the list says who. Once in 30 days is the limit."
    );

    public static readonly Refusal UndoLate = new(
        "transfer.undo-late",
        "接收已超过 30 天，请另办一次转接把关系转回。",
        "It was accepted more than 30 days ago. Please transfer the member back instead."
    );

    public static readonly Refusal UndoMoved = new(
        "transfer.undo-moved",
        "此后党员的组织关系或类别又有变动，或原支部已撤销建制。请另办一次转接。",
        "The member's standing has changed since, another transfer is running, or the old branch has ended. Please transfer the member back instead."
    );

    public static readonly Refusal UndoSigned = new(
        "transfer.undo-signed",
        "这次转接凭电子介绍信办理，对方系统已据此办结。请另办一次转接。",
        "This transfer went by a signed letter, on which another installation has acted. Please transfer the member back instead."
    );

    public static readonly Refusal OutreachAnswered = new(
        "transfer.outreach-answered",
        "本人已经答复了这次邀请，或已据此办理转入，不能再撤回。",
        "The member has answered this invitation or begun the transfer, so it can't be taken back."
    );
}
