namespace Platform.Organisation;

public static class InvitationRefusals
{
    public static readonly Refusal Slip = new(
        "invitation.slip",
        "这张邀请单不能用了：已经用过、超过了 7 天，或已换新。加入过的请直接登录，否则请向支部再要一张。",
        "This slip does not work: it was used or replaced, or is over 7 days old. Sign in if you have joined, or ask for a new one.",
        404
    );

    public static readonly Refusal Group = new(
        "invitation.group",
        "这个二维码已经失效，请向支部要新的。",
        "This QR code no longer works. Ask your branch for the new one.",
        404
    );

    public static readonly Refusal Joined = new(
        "invitation.joined",
        "其中有人已经加入，不需要邀请单。请刷新名单。",
        "One of them has joined and needs no slip. Reload the list."
    );

    public static readonly Refusal Name = new(
        "invitation.name",
        "请填写名册上的姓名。",
        "Enter your name as it is on the roster.",
        400
    );

    public static readonly Refusal Claim = new(
        "invitation.claim",
        "其中有申请已经处理，或现在不能确认。请看最新的名单。",
        "One of these requests has been decided or cannot be confirmed now. Look at the list again."
    );

    public static readonly Refusal Crowded = new(
        "invitation.crowded",
        "等待确认的申请太多，请支部先处理，再来申请。",
        "Too many requests are waiting. Ask your branch to go through them, then try again."
    );
}
