namespace Modules.Cases;

internal static class PeerRefusals
{
    public static readonly Refusal SecretaryOnly = new(
        "peer.secretary-only",
        "只有书记可以参加。",
        "Only secretaries can take part.",
        403
    );

    public static readonly Refusal CardFields = new(
        "peer.card",
        "请写明层级和行业。能提供的和需要的各最多 5 项。",
        "Give your level and industry, and up to 5 offers and 5 needs.",
        400
    );

    public static readonly Refusal CardFirst = new(
        "peer.card-first",
        "请先填好自己的名片。",
        "Fill in your own card first."
    );
}
