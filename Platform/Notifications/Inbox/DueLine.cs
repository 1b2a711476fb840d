namespace Platform.Notifications;

[method: ExplicitConstructor]
internal sealed record DueLine(
    string Member,
    string Event,
    Urgency Urgency,
    string Place,
    DateTimeOffset At,
    DateTimeOffset? RangAt,
    int? Starts,
    int? Ends,
    string Node,
    string Summoner,
    bool Ticked,
    bool IsEmergency,
    DateTimeOffset? EndsAt,
    bool Settled,
    DateTimeOffset? Behind,
    int Sent,
    DateTimeOffset? LastAt,
    DeliveryChannel? Tried,
    int? Tries,
    int? FoundersToday,
    GatheringType? Type,
    string? Topic
)
{
    /// <summary>How often a day what members founded may call, by the organisation's policy.</summary>
    public int Founded { get; init; }

    /// <summary>The policy lets messengers say what it is about.</summary>
    public bool Named { get; init; }

    public string? About => Named && Type is { } type ? $"{type.Word()}：{Topic}" : null;

    public QuietHours Quiet => Starts is { } starts ? QuietHours.Create(starts, Ends!.Value) : QuietHours.Usual;

    public Unread Unread(HashSet<string> online) =>
        new(Urgency, At)
        {
            EndsAt = EndsAt,
            Settled = Settled,
            Behind = Behind,
            Connected = online.Contains(Member),
            RangAt = RangAt,
            LastAt = LastAt,
            Sent = Sent,
            FoundersToday = FoundersToday,
            MaxFounders = Founded,
            Sms = Ticked,
            IsEmergency = IsEmergency,
        };
}
