namespace Modules.Registry;

/// <summary>News of a transfer.</summary>
internal sealed class TransferNoticeTarget : IFeature, INoticeTarget, IWaitingPlace
{
    public string Prefix => "t-";

    public NoticeKind Kind => NoticeKind.Transfer;

    public Sql Title(string member, DateTimeOffset now) =>
        $"select f.target_name from transfer f where f.id = i.place and f.member = i.member";

    public Sql About(Sql place, string member) =>
        $"select target_name from transfer where id = {place} and member = {member}";

    public string? Link(string place, string line, Urgency urgency) =>
        place.StartsWith(Prefix, StringComparison.Ordinal) ? $"/transfer/{place}" : null;
}
