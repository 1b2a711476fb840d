namespace Platform.Storage;

/// <summary>How a process stands with the database that takes its writes.</summary>
public enum Reach
{
    /// <summary>It has just missed an answer, or has only just come back.</summary>
    Unsure,

    /// <summary>It has had its answers for the last three seconds.</summary>
    Steady,

    /// <summary>It has had none for three seconds.</summary>
    Lost,
}
