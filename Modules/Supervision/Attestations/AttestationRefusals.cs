namespace Modules.Supervision;

internal static class AttestationRefusals
{
    public static readonly Refusal Fields = new(
        "attestation.fields",
        "请填写一家银行和一项用途；有效期 1 到 90 天。",
        "Name one bank and one purpose. It is valid for 1 to 90 days.",
        400
    );

    public static readonly Refusal Secretary = new(
        "attestation.secretary",
        "证明要由这个党组织的书记同意或撤销；没有书记时由副书记，再由上级。",
        "The organisation's secretary consents or revokes. Without one it is the deputy, and then the level above.",
        403
    );

    public static readonly Refusal Contact = new(
        "attestation.contact",
        "这家企业还没有联系人，请先发联系人链接。",
        "This enterprise has no contact. Give somebody a link first."
    );

    public static readonly Refusal Waiting = new(
        "attestation.waiting",
        "同样的证明已经在等对方同意，或者已有 5 份在等。",
        "The same attestation is already waiting for consent, or five are."
    );

    public static readonly Refusal Answered = new(
        "attestation.answered",
        "这份证明已经办过或已失效，请看最新的状态。",
        "This attestation has been dealt with or has ended. Look at its state now."
    );

    public static readonly Refusal Restored = new(
        "attestation.restored",
        "这套系统是从备份恢复的，管理员确认之前不能出具证明。",
        "This hub was restored from a backup. It signs nothing until an operator confirms it."
    );
}
