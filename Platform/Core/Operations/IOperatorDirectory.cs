namespace Platform.Core;

/// <summary>What other areas need to know about operators.</summary>
public interface IOperatorDirectory
{
    /// <summary>A condition: some operator has left an address for alarms.</summary>
    Sql ReceivesAlarms { get; }

    /// <summary>By id.</summary>
    Task<Dictionary<string, string>> Names(CancellationToken cancellation);
}
