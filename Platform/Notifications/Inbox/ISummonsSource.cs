namespace Platform.Notifications;

/// <summary>The places to which members are summoned.</summary>
public interface ISummonsSource
{
    /// <summary>
    /// Selects <c>id, node, summoner, type, topic, sms, is_emergency</c>, and <c>opens_at</c> while it is planned or
    /// <c>closes_at</c> while it is open. It is joined by <c>id</c>, so it must be a plain selection from one table.
    /// </summary>
    Sql Summonses { get; }
}
