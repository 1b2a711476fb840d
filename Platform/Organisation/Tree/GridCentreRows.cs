namespace Platform.Organisation;

/// <summary>The unit at the centre of a grid. Its secretary's rights follow from it.</summary>
public static class GridCentreRows
{
    public static Sql Add(string grid, string unit) => $"insert into grid_centre (grid, unit) values ({grid}, {unit})";

    public static Sql Remove(string grid) => $"delete from grid_centre where grid = {grid}";
}
