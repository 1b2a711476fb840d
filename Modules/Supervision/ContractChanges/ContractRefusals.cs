namespace Modules.Supervision;

internal static class ContractRefusals
{
    public static readonly Refusal Fields = new(
        "contract.fields",
        "请选择变动类型和一年以内的生效日，并写明内容。",
        "Choose the kind of change and a day within a year, and describe it.",
        400
    );

    public static readonly Refusal Secretary = new(
        "contract.secretary",
        "只有书记本人和企业联系人可以备案。",
        "Only the secretary and the enterprise's contact can file a change.",
        403
    );

    public static readonly Refusal Filed = new(
        "contract.filed",
        "这项变动已经备案，正在等上级答复。",
        "This change has already been filed and is waiting for an answer."
    );

    public static readonly Refusal ContractsOpen = new(
        "contract.open-most",
        "已经有 5 项备案在等答复，请等上级答复后再报。",
        "Five filings are waiting already. Wait for an answer before you file another."
    );

    public static readonly Refusal Own = new(
        "contract.own",
        "关于你本人的备案，要由上级的其他同志答复。",
        "Somebody else at the level above has to answer a filing about you.",
        403
    );

    public static readonly Refusal Answered = new(
        "contract.answered",
        "这项备案已经有人答复，答复和答复人见列表。",
        "Somebody has already answered this filing. The list shows who, and what they said."
    );

    public static readonly Refusal Answer = new(
        "contract.answer",
        "提出异议要写明理由。",
        "An objection needs a reason.",
        400
    );

    public static readonly Refusal Hold = new(
        "contract.hold",
        "这位书记的劳动合同变动已经备案。上级答复之前，不能因此结束其职务、撤回申报或转出。",
        "A change to this secretary's contract has been filed. Until the level above answers, it can't end their post or declaration, or move them elsewhere."
    );

    public static readonly Refusal PostEnded = new(
        "contract.post-ended",
        "答复之后，这位书记的职务已经结束，答复不能再撤回。",
        "The secretary's post has ended since the answer, so the answer can't be taken back."
    );
}
