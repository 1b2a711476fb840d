namespace Modules.Registry;

/// <summary>The dues that a card shows as paid to its host.</summary>
public interface IPaidMonths
{
    /// <summary>Selects the months, as yyyy-MM, for which the member has a receipt of the node.</summary>
    Sql PaidAt(string member, string node);
}
