namespace Platform.Core;

/// <summary>A feature that holds sensitive data about members.</summary>
public interface ISensitiveData
{
    Sensitive Field { get; }

    /// <summary>Selects how many entries it has of the member.</summary>
    Sql Count(string member);

    /// <summary>Erases them, or refuses if a rule requires them.</summary>
    Task<Changes> Forget(Actor actor);

    /// <summary>How long a rule requires them; null if none does.</summary>
    Task<int?> KeptYears() => Task.FromResult<int?>(null);
}
