namespace Platform.Core;

/// <summary>The room that stays free on the data folder's disk for messages and whatever else has to be stored.</summary>
public interface IDiskReserve
{
    /// <summary>Nothing but that reserve is left.</summary>
    bool IsReached { get; }
}
