namespace Platform.Organisation;

/// <summary>Something that earns points.</summary>
public interface IPointOrigin
{
    /// <summary>Selects its title, and nothing for the id of anything else.</summary>
    Sql Title(Sql id);
}
